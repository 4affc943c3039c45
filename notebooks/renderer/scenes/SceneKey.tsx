/** Legend of a scene: the types of its messages. */

import type { Scene } from '../../../server/common/wire/simulation/scene.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { markOf } from '../plots/charts/markStyles.js'

export function SceneKey({ scene }: { scene: Scene }) {
  const types = [...new Set(scene.messages.map(([type]) => type))].sort((a, b) => a - b)
  return (
    <ul class="pn-scenekey">
      {types.map((type) => (
        <li>
          <svg width="12" height="12" viewBox="-6 -6 12 12" aria-hidden="true">
            <path d={markOf(type).marker} style={{ fill: markOf(type).colour }} class="pn-marker" />
          </svg>
          {scene.types[type]}
        </li>
      ))}
      <li>
        <svg width="12" height="12" viewBox="-6 -6 12 12" aria-hidden="true">
          <path d="M-4 -4L4 4M4 -4L-4 4" class="pn-lostmark" />
        </svg>
        {l10n.t('lost')}
      </li>
    </ul>
  )
}
