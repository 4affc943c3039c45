/** Shows the protocol's own picture of a moment in a scene. */

import { useMemo } from 'preact/hooks'
import { unpacked } from '../../../server/common/wire/simulation/parts.js'
import { fates, type Scene, type ScenePictures } from '../../../server/common/wire/simulation/scene.js'
import { clockTime } from '../../../server/common/wire/text/amounts.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import type { Picture } from '../../../server/common/wire/trace/picture.js'
import { PictureView } from '../trace/picture/PictureView.js'
import { colourAt } from './colourAt.js'
import type { Moment } from './moment.js'

interface Props {
  readonly scene: Scene
  readonly pictures: ScenePictures
  readonly moment: Moment
  /** Width in CSS pixels. Default: all that is available. */
  readonly width: number | undefined
}

export function ScenePicture({ scene, pictures: { parts, shown }, moment, width }: Props) {
  const pictures = useMemo(() => {
    const values = unpacked(parts)
    return shown.map(([, picture]) => values[picture] as Picture)
  }, [parts])
  const now = Math.max(0, shown.filter(([time]) => time <= moment.time).length - 1)
  const [since] = shown[now]
  return (
    <PictureView
      pictures={pictures}
      shown={now}
      title={l10n.t('State since {0}', clockTime(since))}
      width={width}
      colourOf={(id) => {
        const node = scene.nodes.indexOf(id)
        return node < 0 ? undefined : colourAt(scene, moment, node)
      }}
      isLost={scene.messages.some(([, , , , ended, fate]) => ended === since && fates[fate] === 'lost')}
    />
  )
}
