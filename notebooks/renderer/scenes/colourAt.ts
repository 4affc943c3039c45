/** Colours of the nodes of a scene. */
import { paletteOf } from '../../../server/common/wire/chart/stateColours.js'
import type { Scene } from '../../../server/common/wire/simulation/scene.js'
import { isUp } from '../../../server/common/wire/simulation/spans.js'
import type { Moment } from './moment.js'

/** Palette index for the state of a node, unless it is down. @param node index into `Scene.nodes` */
export const colourAt = ({ stateOrder, states }: Scene, moment: Moment, node: number): number | undefined =>
  paletteOf(states.filter(isUp), stateOrder).get(states[moment.states[node]])
