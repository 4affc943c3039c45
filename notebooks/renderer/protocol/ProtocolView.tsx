/** Card of a protocol: the statechart of one role at a time. Its nodes, assumptions and properties are folded. */

import { useState } from 'preact/hooks'
import type { ProtocolCard } from '../../../server/common/report/output.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { line, muted, section } from '../../../server/common/wording/blocks/block.js'
import { propertyLines, roleLines } from '../../../server/common/wording/blocks/card.js'
import { RoleChart } from '../chart/Statecharts.js'
import { Blocks } from '../report/Blocks.js'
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
  const parts = Object.entries({
    [l10n.t('Nodes')]: card.roles.flatMap(roleLines),
    [l10n.t('Assumptions')]: card.assumptions.map((text) => line(text)),
    [l10n.t('Properties')]: card.properties.length > 0 ? propertyLines(card) : [muted(l10n.t('None yet.'))],
  })
  return (
    <div class="pn-cardparts">
      <Blocks of={parts.map(([title, lines]) => section('cardpart', lines, title))} />
    </div>
  )
}
