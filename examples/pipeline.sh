#!/usr/bin/env bash
# The jobs of a pipeline that reviews, deploys and checks the configuration of staging and production.
#
#   pipeline.sh review ENVIRONMENT    for a pull request: prints Markdown, and saves ENVIRONMENT.plan
#   pipeline.sh deploy ENVIRONMENT    after the approval: applies that file, and nothing else
#   pipeline.sh drift ENVIRONMENT     every night: exits with 2 if the znodes differ from the files
#   pipeline.sh                       shows all three, in a temporary directory
#
# The files pipeline-ENVIRONMENT.yaml declare their root and their profile, so each job needs a profile named after its
# environment, and DB_PASSWORD. PADDOCK_AUTH has the login of the user "deploy" in that job, and in the other two a login
# that may only read. REVIEW_ID is that login as an ACL names it.
#
# Give review and deploy the same random PADDOCK_PLAN_KEY, and pass the plan between them as an artifact. The
# deploy job writes rollback files below XDG_STATE_HOME. Keep that directory, and keep it private: they contain the
# earlier secrets.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
shell=${PADDOCK_SHELL:-$here/../bin/shell.sh}

plan() {
  local environment=$1
  shift
  "$shell" plan "$here/pipeline-$environment.yaml" --as deploy --prune --strict-secrets --show-values "$@"
}

review() {
  # Status 2 only means that the plan has changes.
  plan "$1" --out "$1.plan" --revision "${GIT_COMMIT:-example}" --markdown || [ $? -eq 2 ]
}

deploy() {
  "$shell" apply "$1.plan" --yes
}

demonstrate() {
  servers=${PADDOCK_SERVERS:-127.0.0.1:2181}
  top=/example-pipeline-$$
  work=$(mktemp -d)
  local reader=digest:review:example
  unset PADDOCK_SERVERS PADDOCK_PROFILE
  export PADDOCK_AUTH=digest:deploy:example DB_PASSWORD=hunter2 PADDOCK_PLAN_KEY=example-key
  export REVIEW_ID=digest:review:OFnvjNh7yR0bWiQw7idxiC1RRiI= PADDOCK_PROFILES=$work/profiles XDG_STATE_HOME=$work
  trap '"$shell" -s "$servers" rm -r -f "$top"; rm -r "$work"' EXIT
  cd "$work"
  # Here both profiles lead to one chroot. Yours have their own servers, and a cluster-id.
  "$shell" -s "$servers" create "$top"
  printf '[%s]\nservers = %s\n' staging "${servers%/}$top" production "${servers%/}$top" >"$PADDOCK_PROFILES"

  for environment in staging production; do
    echo "== the pull request shows the plan for $environment, and the approved plan is applied"
    PADDOCK_AUTH=$reader review "$environment"
    deploy "$environment"
  done

  echo "== somebody fixes production by hand: the nightly job finds it"
  "$shell" --profile production set /shop/production/pool-size 80
  local status=0
  PADDOCK_AUTH=$reader plan production || status=$?
  [ "$status" -eq 2 ]

  echo "== a plan from before that hotfix is rejected, and the hotfix stays"
  status=0
  deploy production || status=$?
  [ "$status" -eq 1 ]
  echo "done"
}

case "$#:${1:-}:${2:-}" in
  0::) demonstrate ;;
  2:review:staging | 2:review:production) review "$2" ;;
  2:deploy:staging | 2:deploy:production) deploy "$2" ;;
  2:drift:staging | 2:drift:production) plan "$2" ;;
  *)
    echo "Usage: pipeline.sh [review|deploy|drift staging|production]" >&2
    exit 1
    ;;
esac
