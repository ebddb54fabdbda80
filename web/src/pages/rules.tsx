import { useState } from 'react'
import catalogue from '../rules/catalogue.json'
import { previousRoute, Link, type Route } from '../router'
import { Badge, Card, Command, Notice, Facts, Table, TextInput, count } from '../ui'
import { capitalize, sentence } from '../ui/text'
import { PageHeader } from './common'

interface Rule {
  id: string
  title: string
  severity: string
  why: string
  fix: string
  fixed?: boolean
  guardrail?: boolean
  notice?: boolean
}

const rules: Rule[] = catalogue

/** The web equivalent of zae addon explain. */
export default function RulesPage({ id }: { id: string | undefined }) {
  return id === undefined ? <RuleIndex /> : <RuleDetails key={id} id={id} />
}

/** Links back to the referring plan, or else to the rule list. */
function backLink(): { to: Route; text: string } {
  const from = previousRoute()
  if (from?.page === 'plan' || from?.page === 'values')
    return { to: from, text: from.page === 'plan' ? `Plan for ${from.name}` : `Values for ${from.name}` }
  return { to: { page: 'rules' }, text: 'Rules' }
}

function RuleDetails({ id }: { id: string }) {
  const [back] = useState(backLink)
  const rule = rules.find((r) => r.id === id)
  if (!rule) {
    return (
      <>
        <PageHeader title="Rules" pageKey={`rules/${id}`} back={back} />
        <Notice kind="warn" title={`Rule ${id} not found`} />
      </>
    )
  }
  return (
    <>
      <PageHeader title={rule.id} pageKey={`rules/${id}`} back={back} badge={<Severity rule={rule} />} />
      <div className="narrow">
        <Card>
          <Facts facts={{ Requirement: sentence(rule.title), Why: rule.why, 'How to fix': rule.fix }} />
        </Card>
      </div>
      <p className="soft">{meaning(rule)}</p>
      <div className="row tight small faint">
        From a terminal: <Command text={`zae addon explain ${rule.id}`} />
      </div>
    </>
  )
}

function meaning(rule: Rule): string {
  if (rule.notice) return 'This notice appears in plans but does not block installation.'
  if (rule.guardrail && rule.fixed)
    return 'If a chart violates this guardrail, the operator refuses the plan. The chart author must fix it.'
  if (rule.guardrail) return 'This guardrail adds a warning to the plan but does not block installation.'
  return 'This rule is for chart authors. Only zae addon lint reports it.'
}

function Severity({ rule }: { rule: Rule }) {
  return (
    <Badge tone={rule.severity === 'error' ? 'bad' : rule.severity === 'warning' ? 'warn' : 'neutral'}>
      {capitalize(rule.severity)}
    </Badge>
  )
}

function matches({ id, title, why, fix }: Rule, search: string): boolean {
  const text = `${id} ${title} ${why} ${fix}`.toLowerCase()
  return search
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word))
}

function RuleIndex() {
  const [search, setSearch] = useState('')
  const found = rules.filter((rule) => matches(rule, search))
  const guardrails = found.filter((r) => r.guardrail && !r.notice)
  const notices = found.filter((r) => r.notice)
  return (
    <>
      <PageHeader
        title="Rules"
        pageKey="rules"
        sub="The operator checks every chart against these rules before applying it."
      />
      <div className="narrow stack tight">
        <TextInput
          type="search"
          label="Search"
          placeholder="Name, requirement, reason or fix"
          value={search}
          onChange={(e) => setSearch(e.target.value)}
        />
        <p role="status" className="small soft">
          {count(guardrails.length + notices.length, 'rule')}
        </p>
      </div>
      <List title="Guardrails" of={guardrails} />
      <List title="Notices" of={notices} />
    </>
  )
}

const columns = {
  Rule: (rule: Rule) => (
    <Link to={{ page: 'rule', id: rule.id }} className="mono">
      {rule.id}
    </Link>
  ),
  Requirement: (rule: Rule) => sentence(rule.title),
  Severity: (rule: Rule) => <Severity rule={rule} />,
}

function List({ title, of }: { title: string; of: Rule[] }) {
  if (of.length === 0) return null
  return (
    <Card title={title}>
      <Table label={title} rows={of} rowKey={(rule) => rule.id} columns={columns} />
    </Card>
  )
}
