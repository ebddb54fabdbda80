import js from '@eslint/js'
import a11y from 'eslint-plugin-jsx-a11y'
import hooks from 'eslint-plugin-react-hooks'
import globals from 'globals'
import { dirname } from 'node:path'
import { fileURLToPath } from 'node:url'
import ts from 'typescript-eslint'

export default ts.config(
  { ignores: ['dist/', 'node_modules/', 'src/api/schema.gen.ts'] },
  js.configs.recommended,
  ...ts.configs.strictTypeChecked,
  a11y.flatConfigs.strict,
  hooks.configs.flat['recommended-latest'],
  {
    languageOptions: {
      globals: globals.browser,
      parserOptions: { projectService: true, tsconfigRootDir: dirname(fileURLToPath(import.meta.url)) },
    },
    rules: {
      // Chart text is untrusted: never render it as markup, and expect keys such as toString and __proto__.
      'no-restricted-syntax': [
        'error',
        { selector: 'JSXAttribute[name.name="dangerouslySetInnerHTML"]', message: 'Render untrusted content as text' },
        { selector: 'MemberExpression[computed=true][property.type!="Literal"][object.property.name=/^(secretRefs|secretValues|values|annotations)$/]', message: 'Use getOwn() from api/json.ts to avoid inherited properties' },
        { selector: 'MemberExpression[computed=true][property.type!="Literal"][object.name=/^(secretRefs|secretValues|values|refs)$/]', message: 'Use getOwn() from api/json.ts to avoid inherited properties' },
      ],
      'no-console': 'error',
      'no-eval': 'error',
      '@typescript-eslint/restrict-template-expressions': ['error', { allowNumber: true }],
      '@typescript-eslint/no-confusing-void-expression': 'off',
    },
  },
  { files: ['**/*.js'], ...ts.configs.disableTypeChecked },
)
