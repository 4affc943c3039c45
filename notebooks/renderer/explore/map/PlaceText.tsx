/** Description of a place of the map, with the steps that go on from it. */

import { l10n } from '../../../../server/common/util/l10n.js'
import type { Place } from './mapGraph.js'
import type { MapLayout, Spot } from './mapLayout.js'
import { violationText } from './PlaceShape.js'

interface Props {
  readonly layout: MapLayout
  readonly spot: Spot
  /** Is the walk at this place? */
  readonly here: boolean
  /** Collapses or expands the places that are reachable only through the place with this key. */
  readonly onCollapse: (key: string) => void
}

export function PlaceText({ layout: { spots, arrows }, spot, here, onCollapse }: Props) {
  const { place } = spot
  const index = spots.indexOf(spot)
  const out = arrows.filter(({ line }) => line.from === index)
  return (
    <p class="pn-mapinfo" aria-live="polite">
      <b>{here ? l10n.t('Here') : place.lines.join('; ')}</b>
      {here && `: ${place.lines.join('; ')}`}
      {place.states.length > 1 && l10n.t(', {0} states', place.states.length)}
      {violationText(place)}
      {out.length > 0 && (
        <span class="pn-muted">
          {l10n.t('. Next actions: {0}', out.map(({ line }) => line.texts.join(l10n.t(' or '))).join('; '))}
        </span>
      )}
      {place.states.some(({ more }) => more > 0) && (
        <span class="pn-muted">{l10n.t('. More states follow outside the map.')}</span>
      )}{' '}
      {canCollapse(place) && (
        <button type="button" aria-expanded={place.hides === undefined} onClick={() => onCollapse(place.key)}>
          {place.hides === undefined ? l10n.t('Collapse the successors (c)') : expandText(place.hides)}
        </button>
      )}
    </p>
  )
}

/** True if the place has successors to hide, or is already collapsed. */
export const canCollapse = ({ leads, hides }: Place): boolean => leads || hides !== undefined

const expandText = (hides: number): string =>
  l10n.t(
    hides === 0
      ? 'Expand the states behind (c)'
      : hides === 1
        ? 'Expand 1 hidden place (c)'
        : 'Expand {0} hidden places (c)',
    hides,
  )
