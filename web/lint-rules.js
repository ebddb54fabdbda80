// Project-specific rules, loaded by .oxlintrc.json.

const chartKeyed = '/^(secretRefs|secretValues|values|annotations|refs)$/'
const lookup = 'MemberExpression[computed=true][property.type!="Literal"]'

export default {
  meta: { name: 'zae' },
  rules: {
    // Charts choose these keys, so expect names such as toString and __proto__.
    'own-properties': {
      create: (context) => ({
        [`${lookup}:matches([object.name=${chartKeyed}], [object.property.name=${chartKeyed}])`]: (node) =>
          context.report({ node, message: 'Use getOwn() from api/json.ts to avoid inherited properties' }),
      }),
    },
  },
}
