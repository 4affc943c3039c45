/** Shows the protocol's own picture of a state. Changes from the previous state are highlighted. */
import { useMemo, useRef } from 'preact/hooks'
import { colours } from '../../../../server/common/report/chart/stateColours.js'
import type { Figure, Picture } from '../../../../server/common/report/trace/picture.js'
import type { NodeId } from '../../../../server/common/report/trace/trace.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { useMeasure, useWidth } from '../../useSize.js'
import type { FigureProps } from './figure.js'
import { RingFigure } from './RingFigure.js'
import { BoxesFigure, ItemsFigure, TableFigure } from './RowFigures.js'

interface Props {
  /** Pictures of all states, in order. */
  readonly pictures: readonly Picture[]
  /** Index of the picture that is shown. */
  readonly shown: number
  readonly title: string
  /** Palette index of a node's colour; `undefined` for an id that is not a node. */
  readonly colourOf: (id: NodeId) => number | undefined
  /** Has a message been lost since the state before? */
  readonly isLost: boolean
  /** Width in CSS pixels. Default: all that is available. */
  readonly width?: number | undefined
}

export function PictureView({ pictures, shown, title, width: given, colourOf, isLost }: Props) {
  const root = useRef<HTMLElement>(null)
  const width = useWidth(root)
  const measure = useMeasure(root)
  const all = useMemo(() => [...new Set(pictures)], [pictures])
  // Item groups take colours from the end of the palette, because states take them from the start.
  const groups = useMemo(() => [...new Set(all.flatMap(groupsIn))], [all])
  const series = useMemo(
    () =>
      pictures[0].figures.map((first, index) => all.flatMap(({ figures }) => sameFigure(figures[index], first) ?? [])),
    [all],
  )
  const now = pictures[shown]
  const before = shown > 0 ? pictures[shown - 1] : undefined
  return (
    <section
      class="pn-picture"
      ref={root}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard
      tabIndex={0}
      style={given ? { width: `${given}px` } : {}}
      aria-label={l10n.t('Picture: {0}', title)}
    >
      <p class="pn-muted">{title}</p>
      {now.fault && <p class="pn-fault">{now.fault}</p>}
      {width > 0 &&
        now.figures.map((figure, index) => (
          <figure>
            {figure.title && <figcaption>{figure.title}</figcaption>}
            <FigureView
              figure={figure}
              before={sameFigure(before?.figures[index], figure)}
              series={series[index] ?? [figure]}
              width={width - 20}
              measure={measure}
              colourOf={colourOf}
              groupColour={(group) => colours - 1 - (groups.indexOf(group) % colours)}
              isLost={isLost}
            />
          </figure>
        ))}
    </section>
  )
}

function FigureView(props: FigureProps<Figure>) {
  switch (props.figure.kind) {
    case 'ring':
      return <RingFigure {...(props as FigureProps<typeof props.figure>)} />
    case 'table':
      return <TableFigure {...(props as FigureProps<typeof props.figure>)} />
    case 'boxes':
      return <BoxesFigure {...(props as FigureProps<typeof props.figure>)} />
    default:
      return <ItemsFigure {...(props as FigureProps<typeof props.figure>)} />
  }
}

const sameFigure = (before: Figure | undefined, { kind, title }: Figure): Figure | undefined =>
  before?.kind === kind && before.title === title ? before : undefined

const groupsIn = ({ figures }: Picture): string[] =>
  figures.flatMap((figure) =>
    'columns' in figure || figure.kind === 'ring'
      ? []
      : figure.rows.flatMap(({ items }) => items.flatMap(({ group }) => group ?? [])),
  )
