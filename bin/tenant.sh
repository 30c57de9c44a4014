#!/usr/bin/env bash
# Gives an application its subtree, login and limits. This is the shell's command 'tenant'.
#   tenant.sh [SHELL OPTION...] list|show|add|set|rotate|remove [NAME] [OPTION...]
# The options before the action are those of the shell, such as --profile, --server and --operator.
# With --help after an action, it lists the others. docs/secure/tenants.md has examples.
set -euo pipefail
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../libexec/paddock-env.sh"

options=()
while [[ $# -gt 0 && ! $1 =~ ^(list|show|add|set|rotate|remove)$ ]]; do
  case $1 in
    --help | -h) print_usage tenant.sh; exit 0 ;;
  esac
  options+=("$1")
  shift
done
if [ $# -eq 0 ]; then
  # Any other word would become a command of the shell.
  print_usage tenant.sh >&2
  exit 2
fi
exec "$PADDOCK_ROOT/bin/shell.sh" ${options[@]+"${options[@]}"} tenant "$@"
