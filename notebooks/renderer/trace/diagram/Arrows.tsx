/** Arrows of the messages near the visible area. */
import { type Arrow, isMishap } from '../geometry/arrows.js'
import { type Extent, meets, partOf } from '../geometry/box.js'
import { ArrowLine } from './ArrowLine.js'
import type { StepLooks } from './highlights.js'

/**
 * Largest number of arrows that cross the visible area without beginning or ending near it. If there
 * are more, they are not drawn.
 */
const mostPassing = 100
/** Length by which a cut arrow continues beyond the visible area, in CSS pixels, so that the cut is never seen. */
const overhangPx = 20

interface Props extends StepLooks {
  readonly arrows: readonly Arrow[]
  readonly extent: Extent
}

export function Arrows({ arrows, extent, isNow, isDimmed }: Props) {
  const isNear = ({ y1, y2 }: Arrow) => meets(extent, y1, y2)
  const endsNear = ({ y1, y2 }: Arrow) => meets(extent, y1, y1) || meets(extent, y2, y2)
  // Arrows that only cross the visible area are drawn if there are few enough to tell them apart.
  const passing = arrows.filter((arrow) => isNear(arrow) && !endsNear(arrow)).length
  const isDrawn = (arrow: Arrow) => endsNear(arrow) || (passing <= mostPassing && isNear(arrow))
  return arrows.map((arrow, index) =>
    isDrawn(arrow) ? (
      <ArrowLine
        {...arrow}
        {...(arrow.via ? {} : drawnPart(arrow, extent))}
        index={index}
        stressed={isMishap(arrow)}
        selected={isNow(arrow.to) || isNow(arrow.from)}
        arriving={isNow(arrow.to)}
        dimmed={isDimmed(arrow.from, arrow.to)}
      />
    ) : null,
  )
}

/** The part of a long arrow near the visible area. Browsers draw very long dashed lines slowly. */
function drawnPart(arrow: Arrow, { top, bottom }: Extent) {
  const { line, cut } = partOf(arrow, { top: top - overhangPx, bottom: bottom + overhangPx })
  return { ...line, cut }
}
