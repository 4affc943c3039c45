/** Replays the moves of an earlier run, some of which may have been removed by shrinking. */
import { ActionKind } from '../../semantics/index.js'
import type { RunMove } from './world/moves.js'
import type { InFlightMessage } from './world/network.js'
import { repeatChoices } from './world/nodes.js'
import { takeOverdue } from './world/time.js'
import type { World } from './world/world.js'

/**
 * Replays a move if it is enabled. A message is identified by the move that sent it, even if its content has changed.
 * If time has to advance first, any overdue steps are taken too.
 *
 * @param maxMoves the run length at which to stop waiting
 */
export function repeatMove(world: World, move: RunMove, maxMoves: number): boolean {
  if (move.kind === ActionKind.tick) return passTime(world, move.operand, maxMoves, () => false)
  const place = move.timer === undefined ? -1 : awaitTimer(world, move, maxMoves)
  world.repeatedId = move.id
  world.nodes.pick = repeatChoices(move.choices ?? [])
  const isTaken =
    !world.isOver && (move.timer === undefined ? takeMove(world, move) : place >= 0 && world.fire(move.node, place))
  world.repeatedId = undefined
  return isTaken
}

function takeMove(world: World, move: RunMove): boolean {
  const { kind, node, operand } = move
  switch (kind) {
    case ActionKind.input:
      return world.sendInput(node, operand)
    case ActionKind.crash:
      return world.crash(node, (versions) => Math.min(operand, versions - 1))
    case ActionKind.restart:
      return world.restart(node)
    case ActionKind.join:
      return world.join(node)
    case ActionKind.leave:
      return world.leave(node)
    case ActionKind.byzantine:
      return world.sendByzantine(operand)
    case ActionKind.partition:
    case ActionKind.heal:
      return world.partition(operand)
    case ActionKind.disconnect:
      return world.disconnect([node, operand])
    case ActionKind.stabilise:
      return world.stabilise()
    default:
      return takeMessageMove(world, move)
  }
}

function takeMessageMove(world: World, { kind, node, operand, flight, hasArrived }: RunMove): boolean {
  const { network } = world
  const among = (all: readonly InFlightMessage[]) => counterpartOf(flight!, all)
  if (kind === ActionKind.lose) {
    const lost = among(operand < 0 ? world.rejectable(node) : network.inboxes[node])
    return lost !== undefined && (operand < 0 ? world.reject(lost) : world.lose(lost))
  }
  const again = hasArrived ? among(network.arrived.filter((each) => network.mayRedeliver(each))) : undefined
  const found = again ?? among(network.ready())
  return found !== undefined && world.deliver(found, kind === ActionKind.duplicate ? 'duplicate' : 'once')
}

function counterpartOf(
  { origin, from, to, ordinal, envelope }: InFlightMessage,
  all: readonly InFlightMessage[],
): InFlightMessage | undefined {
  let found: InFlightMessage | undefined
  for (const each of all) {
    const isLike =
      each.origin === origin && each.to === to && each.from === from && each.envelope.type === envelope.type
    if (isLike && (!found || each.ordinal === ordinal)) found = each
  }
  return found
}

/** Advances time until a move's timer can fire. @returns the timer's index; -1 if the node has no such timer */
function awaitTimer(world: World, { node, timer, operand, isEarly }: RunMove, maxMoves: number): number {
  const { alarms } = world
  const find = () => {
    const { timers } = world.localOf(node)
    return timers[operand]?.name === timer ? operand : timers.findIndex(({ name }) => name === timer)
  }
  const place = find()
  if (place < 0) return place
  const alarm = alarms.all[node][place]
  if (world.isTimed) {
    const isGone = () => !alarms.all[node].includes(alarm)
    passTime(world, alarm.earliest - alarms.times[node], maxMoves, isGone)
    return alarms.all[node].indexOf(alarm)
  }
  const left = alarm.due - alarms.times[node]
  if (!isEarly && !world.hasTicks && left > 0 && Number.isFinite(left)) world.wait(left)
  return place
}

function passTime(world: World, microseconds: number, maxMoves: number, isDone: () => boolean): boolean {
  const { alarms, setting } = world
  const [end, { length }] = [alarms.now + microseconds, world.moves]
  world.nodes.pick = setting.luck.pick
  while (alarms.now < end && !world.isOver && world.moves.length < maxMoves && !isDone())
    if (!world.wait(end - alarms.now) && !takeOverdue(world, setting.luck.pick) && !world.wait(end - alarms.now)) break
  return world.moves.length > length
}
