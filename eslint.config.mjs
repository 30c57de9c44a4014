import js from '@eslint/js';
import globals from 'globals';

const CONSOLE = 'server/src/main/resources/**/*.js';

export default [
  {ignores: ['**/target/']},
  js.configs.recommended,
  {
    rules: {
      curly: 'error',
      eqeqeq: 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      // Paths, JSON and YAML are defined by the control characters that they forbid.
      'no-control-regex': 'off',
    },
  },
  {ignores: [CONSOLE], languageOptions: {globals: globals.node}},
  {files: ['**/resources/browser/*.js'], languageOptions: {globals: globals.browser}},
  {
    files: [CONSOLE],
    languageOptions: {globals: globals.browser},
    rules: {
      'no-restricted-syntax': ['error',
        {selector: 'NewExpression[callee.name="Error"]', message: 'Throw a Failure, whose message the user sees.'},
        {selector: 'CatchClause :not(AssignmentExpression) > MemberExpression[property.name="message"]', message: 'Use messageOf, which reports bugs.'},
      ],
    },
  },
];
