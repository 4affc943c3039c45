/** Draws the figures with a row or a box for each thing: tables, boxes, queues and logs. */

import type { ComponentChildren } from 'preact'
import { useRef } from 'preact/hooks'
import type { Item, ItemRow, ItemRows, PictureTable, Thing } from '../../../../server/common/report/trace/picture.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { useColumnStops } from '../../useColumnStops.js'
import { type Compared, compared, comparedByPlace } from './compared.js'
import type { FigureProps } from './figure.js'

export function TableFigure({ figure: { columns, rows }, before, colourOf }: FigureProps<PictureTable>) {
  return (
    <RowTable kind="table" columns={columns}>
      {rows.map((row) => {
        const was = before?.rows.find(({ id }) => id === row.id)
        return (
          <tr>
            <Head thing={row} was={was} colour={colourOf(row.id)} />
            {row.cells.map((text, index) => {
              const old = was && (was.cells[before!.columns.indexOf(columns[index])] ?? '')
              const isChanged = old !== undefined && old !== text
              return (
                <td class={isChanged ? 'pn-changed' : ''}>
                  {isChanged ? <Changed text={text} was={old} /> : <Words text={text || '–'} />}
                </td>
              )
            })}
          </tr>
        )
      })}
    </RowTable>
  )
}

const Changed = ({ text, was }: { text: string; was: string }) => (
  <>
    <mark>
      <Words text={text || '–'} />
    </mark>{' '}
    <span class="pn-was">
      {l10n.t('was')} <Words text={was || '–'} />
    </span>
  </>
)

/** Boxes. Items that the last step removed are crossed out. */
export function BoxesFigure({ figure: { rows }, before, colourOf, groupColour }: FigureProps<ItemRows>) {
  return (
    <div class="pn-boxes">
      {comparedRows(rows, before, compared).map(({ row, was, items }) => (
        <section class={`pn-box pn-c${colourOf(row.id) ?? 'none'}`} aria-label={row.id}>
          <header>
            <Name {...row} />
            <State thing={row} was={was} colour={colourOf(row.id)} />
          </header>
          <ul>
            {items.map((each) => (
              <li>
                <Chip {...each} groupColour={groupColour} />
              </li>
            ))}
            {items.length === 0 && <li class="pn-muted">{l10n.t('empty')}</li>}
          </ul>
        </section>
      ))}
    </div>
  )
}

/** Compares the items of each row with the same row in the state before. */
const comparedRows = (rows: readonly ItemRow[], before: ItemRows | undefined, compare: typeof compared<Item>) =>
  rows.map((row) => {
    const was = before?.rows.find(({ id }) => id === row.id)
    return { row, was, items: compare(was?.items, row.items, ({ text, group }) => `${text}\n${group ?? ''}`) }
  })

/** Queues and logs. Items that the last step removed are crossed out. */
export function ItemsFigure({ figure, before, colourOf, groupColour }: FigureProps<ItemRows>) {
  const { kind, rows, skipped = 0 } = figure
  const all = comparedRows(
    rows,
    before?.skipped === figure.skipped ? before : undefined,
    kind === 'log' ? comparedByPlace : compared,
  )
  const places = Math.max(0, ...all.map(({ items }) => items.length))
  return (
    <RowTable
      kind={kind}
      columns={kind === 'log' ? Array.from({ length: places }, (_, place) => skipped + place + 1) : undefined}
    >
      {all.map(({ row, was, items }) => (
        <tr>
          <Head thing={row} was={was} colour={colourOf(row.id)} />
          {kind === 'log'
            ? items.map((each, place) => (
                <td>
                  <Chip
                    {...each}
                    groupColour={groupColour}
                    isOpen={row.committed !== undefined && place >= row.committed}
                    isNowCommitted={isNewlyCommitted(row, was, place)}
                  />
                </td>
              ))
            : items.length > 0 && (
                <td>
                  {items.map((each) => (
                    <Chip {...each} groupColour={groupColour} />
                  ))}
                </td>
              )}
          {items.length === 0 && <td class="pn-muted">{skipped > 0 ? '…' : l10n.t('empty')}</td>}
        </tr>
      ))}
    </RowTable>
  )
}

interface RowTableProps {
  readonly kind: (PictureTable | ItemRows)['kind']
  readonly columns: readonly (string | number)[] | undefined
  readonly children: ComponentChildren
}

/** Long texts take several lines. If the columns still do not fit, they scroll beside the names. */
function RowTable({ kind, columns, children }: RowTableProps) {
  const box = useRef<HTMLElement>(null)
  useColumnStops(box)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard
    <section class="pn-stops" tabIndex={0} ref={box} aria-label={kind}>
      <table class={`pn-figuretable pn-${kind}`}>
        {columns && (
          <thead>
            <tr>
              <td />
              <td />
              {columns.map((column) => (
                <th scope="col">{column}</th>
              ))}
            </tr>
          </thead>
        )}
        <tbody>{children}</tbody>
      </table>
    </section>
  )
}

/** Text that may also wrap after a comma or dot with no space after it: `server1,server2`, `leader.leading`. */
const Words = ({ text }: { text: string }) =>
  text.split(/(?<=,)(?=\S)|(?<=\.)(?=[^\s\d])/).map((part, index) => (
    <>
      {index > 0 && <wbr />}
      {part}
    </>
  ))

const isNewlyCommitted = ({ committed = 0 }: ItemRow, was: ItemRow | undefined, place: number): boolean =>
  was?.committed !== undefined && place >= was.committed && place < committed

interface ChipProps extends Compared<Item> {
  readonly groupColour: (group: string) => number
  /** True for an uncommitted log entry. Always false if the log has no `committed` count. */
  readonly isOpen?: boolean
  readonly isNowCommitted?: boolean
}

function Chip({ item: { text, group }, news, groupColour, isOpen, isNowCommitted }: ChipProps) {
  const colour = group === undefined ? '' : ` pn-c${groupColour(group)} pn-iscoloured`
  const looks = `pn-chip${colour}${isOpen ? ' pn-isopen' : ''}`
  const words = <Words text={text || ' '} />
  if (news === 'gone') return <s class={`${looks} pn-isgone`}>{words}</s>
  if (news === 'new' || isNowCommitted) return <mark class={`${looks} pn-isnew`}>{words}</mark>
  return <span class={looks}>{words}</span>
}

interface NameProps {
  readonly thing: Thing
  readonly was: Thing | undefined
  readonly colour: number | undefined
}

/** The leading cells of a row: the name and the state of its owner. */
const Head = (props: NameProps) => (
  <>
    <th scope="row">
      <Name {...props.thing} />
    </th>
    <td class="pn-ofthing">
      <State {...props} />
    </td>
  </>
)

const Name = ({ id, down }: Thing) => <b class={down ? 'pn-isdown' : ''}>{id}</b>

function State({ thing, was, colour }: NameProps) {
  const text = stateOf(thing)
  if (!text) return null
  const hasMoved = was !== undefined && stateOf(was) !== text
  const words = <Words text={text} />
  return (
    <span class={`pn-stateof pn-c${thing.down ? 'none' : (colour ?? 'none')}`}>
      {hasMoved ? <mark>{words}</mark> : words}
    </span>
  )
}

const stateOf = ({ state = '', down }: Thing): string => (down ? 'down' : state)
