/** Drawing of a map: its places, the lines between them, and a description of the focused place. */

import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { Exploration } from '../../../../server/common/report/exploring/exploring.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import type { MapArrow, MapLayout, Spot } from './mapLayout.js'
import { PlaceShape } from './PlaceShape.js'
import { canCollapse, PlaceText } from './PlaceText.js'

interface Props {
  readonly layout: MapLayout
  readonly exploration: Exploration
  readonly onGo: (state: number) => void
  /** Collapses or expands the places that are reachable only through the place with this key. */
  readonly onCollapse: (key: string) => void
}

export function MapDrawing({ layout, exploration, onGo, onCollapse }: Props) {
  const { spots, arrows, width, height, words } = layout
  const { moments, at, path } = exploration
  const { state } = moments[at]
  const here = spots.find(({ place }) => place.states.some((each) => each.state === state))
  const [focused, focus] = useState<string>()
  const shown = spots.find(({ place }) => place.key === focused) ?? here ?? spots[0]
  const walkedStates = useMemo(() => new Set(path.map((moment) => moments[moment].state)), [path, moments])
  const { place } = shown
  const index = spots.indexOf(shown)
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter' || event.key === ' ') onGo(place.states[0].state)
    else if (event.key === 'c' && canCollapse(place)) onCollapse(place.key)
    else {
      const next = neighbour(spots, shown, event.key)
      if (!next) return
      focus(next.place.key)
      const group = event.currentTarget as Element
      requestAnimationFrame(() => group.querySelector<SVGElement>('[tabindex="0"]')?.focus())
    }
    event.preventDefault()
    event.stopPropagation()
  }
  const box = useRef<HTMLElement>(null)
  useLayoutEffect(() => {
    const { current } = box
    if (!current || !here) return
    current.scrollLeft = here.x + here.width / 2 - current.clientWidth / 2
    current.scrollTop = here.y + here.height / 2 - current.clientHeight / 2
  }, [here?.place.key, layout])
  const isNear = ({ line }: MapArrow) => line.from === index || line.to === index
  return (
    <>
      <section
        class="pn-mapbox"
        ref={box}
        aria-label={l10n.t(
          'Map of the states. Arrow keys: select a state; Enter: go to it; c: collapse or expand the states behind it',
        )}
        onKeyDown={onKeyDown}
      >
        <svg width={width} height={height} viewBox={`0 0 ${width} ${height}`}>
          <title>{l10n.t('Map of {0} places', spots.length)}</title>
          {[...arrows.filter((arrow) => !isNear(arrow)), ...arrows.filter(isNear)].map((arrow) => (
            <ArrowShape arrow={arrow} near={isNear(arrow)} />
          ))}
          {spots.map((spot) => (
            <PlaceShape
              spot={spot}
              words={words}
              here={spot === here}
              walked={spot.place.states.some((each) => walkedStates.has(each.state))}
              active={spot === shown}
              onFocus={() => focus(spot.place.key)}
              onGo={() => onGo(spot.place.states[0].state)}
              onCollapse={() => onCollapse(spot.place.key)}
            />
          ))}
        </svg>
      </section>
      <PlaceText layout={layout} spot={shown} here={shown === here} onCollapse={onCollapse} />
    </>
  )
}

/** The place that an arrow key selects: the nearest one in that direction. Distance to the side counts twice. */
function neighbour(spots: readonly Spot[], from: Spot, key: string): Spot | undefined {
  const side = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] }[key]
  if (key === 'Home') return spots[0]
  if (!side) return undefined
  const distance = (spot: Spot) => {
    const dx = spot.x + spot.width / 2 - from.x - from.width / 2
    const dy = spot.y + spot.height / 2 - from.y - from.height / 2
    const ahead = dx * side[0] + dy * side[1]
    return ahead > 2 ? ahead + 2 * Math.abs(dx * side[1] + dy * side[0]) : Number.POSITIVE_INFINITY
  }
  const nearest = spots.reduce((best, spot) => (distance(spot) < distance(best) ? spot : best), from)
  return nearest === from ? undefined : nearest
}

function ArrowShape({ arrow: { line, path, tip, label }, near }: { arrow: MapArrow; near: boolean }) {
  return (
    <g class={`pn-mapline ${line.fault ? 'pn-isfault' : ''} ${near ? 'pn-near' : ''}`}>
      <title>{line.texts.join('\n')}</title>
      <path class="pn-reach" d={path} />
      <path d={path} />
      <path class="pn-tip" d="M0 0l-7 -3.5v7z" transform={`translate(${tip.x} ${tip.y}) rotate(${tip.angle})`} />
      {label && (
        <>
          <rect class="pn-plate" x={label.x - label.width / 2} y={label.y - 7} width={label.width} height={14} />
          <text class="pn-linetext" x={label.x} y={label.y + 3.5}>
            {label.text}
          </text>
        </>
      )}
    </g>
  )
}
