/** Card of a protocol: the statechart of one role at a time. Its nodes, assumptions and properties are folded. */

import { useState } from 'preact/hooks'
import type { ProtocolCard } from '../../../server/common/wire/output.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { isObject, valueText } from '../../../server/common/wire/text/values.js'
import type { JsonValue } from '../../../server/common/wire/trace/trace.js'
import { RoleChart } from '../chart/Statecharts.js'
import { Details } from '../report/frame/Details.js'

type Role = ProtocolCard['roles'][number]

export function ProtocolView({ card }: { card: ProtocolCard }) {
  const [chosen, choose] = useState<string>()
  const shown: Role | undefined = card.roles.find(({ role }) => role === chosen) ?? card.roles[0]
  const machines = Object.fromEntries(card.roles.map(({ role, machine }) => [role, machine]))
  return (
    <article class="pn-overview">
      <header>
        <h3>{card.name}</h3>
        {card.roles.map((role) =>
          card.roles.length === 1 ? (
            <span class="pn-muted">{counted(role)}</span>
          ) : (
            <button
              type="button"
              aria-pressed={role === shown}
              title={l10n.t('Show the machine of {0}', role.role)}
              onClick={() => choose(role.role)}
            >
              {counted(role)}
            </button>
          ),
        )}
      </header>
      {shown && <RoleChart key={shown.role} charted={{ protocol: card.name, machines }} role={shown.role} />}
      <Details subjects={{ [card.name]: <Parts card={card} /> }} />
    </article>
  )
}

const counted = ({ role, nodes }: Role): string => (nodes.length === 1 ? role : `${role} × ${nodes.length}`)

function Parts({ card }: { card: ProtocolCard }) {
  return (
    <div class="pn-cardparts">
      <section>
        <h4>{l10n.t('Nodes')}</h4>
        <ul>
          {card.roles.map(({ role, nodes, durable, context }) => (
            <li>
              <b>{role}</b>: {nodes.join(', ')}
              {durable.length > 0 && <p class="pn-muted">{l10n.t('survives a crash: {0}', durable.join(', '))}</p>}
              <Context context={context} />
            </li>
          ))}
        </ul>
      </section>
      <section>
        <h4>{l10n.t('Assumptions')}</h4>
        <ul>
          {card.assumptions.map((assumption) => (
            <li>{assumption}</li>
          ))}
        </ul>
      </section>
      <section>
        <h4>{l10n.t('Properties')}</h4>
        {card.properties.length === 0 && <p class="pn-muted">{l10n.t('None yet.')}</p>}
        <ul>
          {card.properties.map(({ name, kind }) => (
            <li>
              {name} <span class="pn-kind">{kind}</span>
            </li>
          ))}
        </ul>
      </section>
    </div>
  )
}

function Context({ context }: { context: JsonValue }) {
  if (!isObject(context) || !Object.keys(context).length) return null
  return (
    <p class="pn-muted">
      {l10n.t('Initial context:')}{' '}
      <span class="pn-code">
        {Object.entries(context)
          .map(([key, value]) => `${key} ${valueText(value)}`)
          .join(', ')}
      </span>
    </p>
  )
}
