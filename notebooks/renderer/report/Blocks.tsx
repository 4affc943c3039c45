/** Draws the blocks of a report. */
import type { JSX } from 'preact'
import { capital } from '../../../server/common/util/amounts.js'
import { l10n } from '../../../server/common/util/l10n.js'
import {
  type Block,
  muted,
  present,
  type Some,
  type TableBlock,
  type TraceLink,
  type Verdicts,
} from '../../../server/common/wording/blocks/block.js'
import { TableHead } from '../TableHead.js'
import { Code } from './Code.js'
import { Heading } from './frame/Heading.js'
import { ToneIcon } from './ToneIcon.js'
import { type Shown, TraceButton } from './TraceButton.js'

export function Blocks({ of, shown }: { of: Some<Block>; shown?: Shown }) {
  return <>{present(of).map((block) => viewOf(block, shown))}</>
}

function viewOf(block: Block, shown?: Shown): JSX.Element {
  switch (block.type) {
    case 'heading':
      return (
        <Heading {...block}>
          <Code text={block.text} />
        </Heading>
      )
    case 'line':
      return (
        <p class={block.isMuted ? 'pn-muted' : undefined}>
          {block.subject && <b>{block.subject}: </b>}
          <Code {...block} /> {block.kind && <span class="pn-kind">{block.kind}</span>}
          {block.bars && <span class="pn-news">{block.bars.map(bar)}</span>}
        </p>
      )
    case 'list':
      return (
        <section>
          <h5>{`${capital(block.title)} (${block.items.length})`}</h5>
          <ul>
            {block.items.map((item) => (
              <li class="pn-code">{item}</li>
            ))}
          </ul>
        </section>
      )
    case 'terms':
      return (
        <dl>
          {present(block.terms).flatMap(({ label, text, link, advice }) => [
            label && <dt>{label}</dt>,
            <dd>
              <Code text={text} link={link} />
              {advice && viewOf(muted(advice))}
            </dd>,
          ])}
        </dl>
      )
    case 'figures':
      return (
        <>
          <dl>
            {present(block.figures).map(({ label, text, tooltip }) => (
              <div title={tooltip}>
                <dt>{label}</dt>
                <dd>{text}</dd>
              </div>
            ))}
          </dl>
          <Blocks of={present(block.notes).map(capital).map(muted)} />
        </>
      )
    case 'verdicts':
      return <section>{verdictTable(block, shown)}</section>
    case 'table':
      return <div class="pn-scroll">{amountTable(block, shown)}</div>
    case 'section':
      return (
        <section class={`pn-${block.name}`}>
          {block.title && <h4>{block.title}</h4>}
          <Blocks of={block.blocks} shown={shown} />
        </section>
      )
  }
}

const bar = (count: number, _: number, all: readonly number[]): JSX.Element => (
  <i style={{ height: `${(100 * Math.sqrt(count / Math.max(1, ...all))).toFixed()}%` }} />
)

const traceCell = (trace?: TraceLink, shown?: Shown): JSX.Element | undefined =>
  shown && <td>{trace && <TraceButton of={trace.key} what={trace.label} {...shown} />}</td>

const verdictTable = ({ rows }: Verdicts, shown?: Shown): JSX.Element => (
  <table class="pn-verdicts">
    <tbody>
      {rows.map(({ name, kind, tone, verdict, expectation, text, trace }, index) => (
        <tr class={tone && `pn-${tone}`}>
          <td class="pn-verdict">
            {tone && <ToneIcon tone={tone} />}
            <span>
              <b>{verdict}</b>
              <span class="pn-expectation">{expectation}</span>
            </span>
          </td>
          <th scope="row">
            {name} <span class="pn-kind">{kind}</span>
          </th>
          <td>
            {text && text === rows[index - 1]?.text ? (
              <span class="pn-muted">{l10n.t('likewise')}</span>
            ) : (
              <Code text={text} />
            )}
          </td>
          {traceCell(trace, shown)}
        </tr>
      ))}
    </tbody>
  </table>
)

const amountTable = ({ heads, groups }: TableBlock, shown?: Shown): JSX.Element => (
  <table class="pn-budgets">
    <TableHead titles={[...heads, <span class="pn-hidden">{l10n.t('Run')}</span>]} />
    {groups.map(({ name, kind, tone, rows, note }) => (
      <tbody>
        {rows.map(({ amounts, result, trace }, index) => (
          <tr>
            {index === 0 && (
              <th scope="rowgroup" rowSpan={rows.length + 1} class={tone && `pn-${tone}`}>
                <span class="pn-verdict">
                  {tone && <ToneIcon tone={tone} />}
                  <span>
                    {name} <span class="pn-kind">{kind}</span>
                  </span>
                </span>
              </th>
            )}
            {amounts.map((amount) => (
              <td class={Number(amount) ? 'pn-amount' : 'pn-amount pn-muted'}>{amount}</td>
            ))}
            <td class="pn-meaning">{result}</td>
            {traceCell(trace, shown)}
          </tr>
        ))}
        <tr>
          <td colSpan={heads.length} class="pn-muted">
            {note}
          </td>
        </tr>
      </tbody>
    ))}
  </table>
)
