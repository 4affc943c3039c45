/**
 * Places the labels of arrows and the notes of marks. A text only ever takes a place that is clear of all arrows, marks
 * and other texts; if there is none, it gets shorter. First each takes the least that it must say, and then more.
 */

import { type Arrow, piecesOf, tipOf } from './arrows.js'
import { around, type Box, type DiagramRow, type Extent, everywhere, meets } from './box.js'
import { losses, lossOf, type TextLine, type Wording } from './labelTexts.js'
import { gutter, type Lanes } from './lanes.js'
import type { Mark } from './marks.js'
import { areClear, reach, type Shape, shapeOfBox, shapeOfLine } from './shape.js'
import { type Spot, spotsAlong, spotsBeside, spotsLedFrom } from './spots.js'

/** An arrow or a mark that has something to say. */
interface Subject {
  readonly of: Arrow | Mark
  /** Its index in `Layout.arrows` or `Layout.marks`. */
  readonly index: number
}

export interface Label extends Subject, Spot {
  readonly lines: readonly TextLine[]
  /** Sum of the {@link losses} of what it leaves out. */
  readonly loss: number
  readonly shape: Shape
}

interface Scene extends Lanes {
  readonly height: number
  readonly rows: readonly DiagramRow[]
  readonly slotOf: readonly number[]
  readonly arrows: readonly Arrow[]
  readonly marks: readonly Mark[]
  /** Marks, notices and the caption of a loop. */
  readonly taken: readonly Box[]
  readonly wordings: (of: Arrow | Mark) => readonly Wording[]
}

/** Number of rows whose labels are placed together. */
const blockRows = 32
/** How far a label may be outside of its block. Less than half a block, so it can only touch the next one's labels. */
const overhangPx = 400
/** No text reaches further above or below its subject. */
const furthestPx = 160
const maxRounds = 3

/** Least distances of a text from other things, in CSS pixels. A label is plainly nearer to its arrow than to others. */
const clearances = { solid: 1.4, fromNote: 2.5, fromAlong: 5, fromLevel: 8 }

/**
 * Labels of a drawing. They are placed when they are needed, because a long trace has thousands and few are ever
 * visible. Every other block of rows gives way to its neighbours, so no place depends on what was visible first.
 */
export class Labels {
  readonly #scene: Scene
  readonly #blocks: Subject[][]
  readonly #placed: (readonly Label[])[] = []

  constructor(scene: Scene) {
    this.#scene = scene
    const { rows, slotOf, marks, arrows } = scene
    this.#blocks = Array.from({ length: Math.ceil(rows.length / blockRows) }, () => [])
    const add = (step: number, subject: Subject) => this.#blocks[Math.floor(slotOf[step] / blockRows)].push(subject)
    for (const [index, of] of marks.entries()) if (of.notes.length > 0) add(of.step, { of, index })
    for (const [index, of] of arrows.entries()) add(of.to, { of, index })
  }

  /** All labels in a vertical range, and some around it. */
  near(extent: Extent): Label[] {
    return this.#blocks.flatMap((_, block) => {
      const { top, bottom } = this.#extentOf(block)
      return meets(extent, top, bottom) ? this.#labelsOf(block) : []
    })
  }

  /** What each arrow and mark has had to leave out. `id` is the same in all layouts of a trace. */
  get losses(): { readonly of: Arrow | Mark; readonly id: number; readonly loss: number }[] {
    const placed = new Map(this.near(everywhere).map(({ of, loss }) => [of, loss]))
    return this.#blocks.flat().map(({ of }, id) => ({ of, id, loss: placed.get(of) ?? wholeLossOf(of) }))
  }

  #extentOf(block: number): Extent {
    const { rows, height } = this.#scene
    const bottom = rows[(block + 1) * blockRows]?.top ?? height
    return { top: Math.max(0, rows[block * blockRows].top - overhangPx), bottom: Math.min(height, bottom + overhangPx) }
  }

  #labelsOf(block: number): readonly Label[] {
    if (!this.#blocks[block]) return []
    const neighbours = () => (block % 2 ? [block - 1, block + 1].flatMap((other) => this.#labelsOf(other)) : [])
    this.#placed[block] ??= placed(this.#blocks[block], new Room(this.#scene, this.#extentOf(block), neighbours()))
    return this.#placed[block]
  }
}

function placed(subjects: readonly Subject[], room: Room): Label[] {
  // Those with the fewest places choose first, and in the next round those that have found none.
  let queue = [...subjects].sort((a, b) => freedomOf(a.of) - freedomOf(b.of))
  const unlucky = new Set<Subject>()
  let labels = new Map<Subject, Label>()
  const lossIn = (found: ReadonlyMap<Subject, Label>) =>
    subjects.reduce((sum, subject) => sum + (found.has(subject) ? 0 : wholeLossOf(subject.of)), 0)
  for (let round = 0; round < maxRounds; round++) {
    const found = new Map<Subject, Label>()
    for (const subject of queue) {
      const others = [...found.values()]
      const label = unlucky.has(subject)
        ? room.bestFor(subject, others)
        : room.labelFor(subject, leastOf(room.wordingsOf(subject)), others)
      if (label) found.set(subject, label)
    }
    if (lossIn(found) < lossIn(labels)) labels = found
    const missing = queue.filter((subject) => !found.has(subject))
    if (missing.length === 0) break
    for (const subject of missing) unlucky.add(subject)
    queue = [...new Set([...missing.sort((a, b) => wholeLossOf(b.of) - wholeLossOf(a.of)), ...queue])]
  }
  for (const subject of new Set([...queue.filter((subject) => !labels.has(subject)), ...subjects])) {
    const others = [...labels.values()].filter(({ of }) => of !== subject.of)
    const label = room.bestFor(subject, others)
    if (label) labels.set(subject, label)
  }
  return subjects.flatMap((subject) => labels.get(subject) ?? [])
}

const wholeLossOf = (of: Arrow | Mark): number => ('journey' in of ? losses.name : lossOf(of.notes) + losses.note)

const freedomOf = (of: Arrow | Mark): number => (!('journey' in of) || of.kind === 'inFlight' ? 0 : of.y2 - of.y1)

/** The shortest wordings that leave out nothing but details, or else the best that there are. */
function leastOf(wordings: readonly Wording[]): readonly Wording[] {
  const least = wordings.filter(({ loss }) => loss < losses.note).at(-1)?.loss
  return wordings.filter(({ loss }) => loss === least)
}

/** A wording has no place where a narrower one of its height has none. */
const isRuledOut = (wording: Wording, tried: readonly Wording[]): boolean =>
  tried.some(({ width, height }) => width <= wording.width && height === wording.height)

interface Obstacle extends Extent {
  readonly shape: Shape
  readonly left: number
  readonly right: number
  /** The arrow of which it is a piece. */
  readonly arrow?: Arrow | undefined
}

const obstacleOf = (shape: Shape, arrow?: Arrow): Obstacle => {
  const [across, down] = [reach(shape, 1, 0) + clearances.fromLevel, reach(shape, 0, 1) + clearances.fromLevel]
  return { shape, arrow, top: shape.y - down, bottom: shape.y + down, left: shape.x - across, right: shape.x + across }
}

const shapesOf = ({ shape, leader }: Label): Shape[] => (leader ? [shape, shapeOfLine(leader)] : [shape])

/** A part of the drawing, with all that a text has to stay clear of. */
class Room {
  readonly #obstacles: readonly Obstacle[]

  constructor(
    readonly scene: Scene,
    readonly extent: Extent,
    neighbours: readonly Label[],
  ) {
    const arrows = scene.arrows.filter(({ y1, y2 }) => meets(extent, y1 - 16, y2 + 16))
    const boxes = scene.taken.filter(({ y, height }) => meets(extent, y - 2, y + height + 2))
    const solids = [...boxes.map((box) => shapeOfBox(box)), ...neighbours.flatMap(shapesOf)]
    this.#obstacles = [
      ...arrows.flatMap((arrow) =>
        [...piecesOf(arrow).map(shapeOfLine), tipOf(arrow)].map((shape) => obstacleOf(shape, arrow)),
      ),
      ...solids.map((shape) => obstacleOf(shape)),
    ]
  }

  wordingsOf({ of }: Subject): readonly Wording[] {
    return this.scene.wordings(of)
  }

  bestFor(subject: Subject, others: readonly Label[]): Label | undefined {
    const beside = this.labelFor(subject, this.wordingsOf(subject), others)
    if (beside && beside.loss < losses.deciding) return beside
    const led = this.#ledLabelFor(subject, others)
    return led && (!beside || led.loss < beside.loss) ? led : beside
  }

  /** The first wording that has a free place beside its subject. */
  labelFor(subject: Subject, wordings: readonly Wording[], others: readonly Label[]): Label | undefined {
    const { of, index } = subject
    const { rows, slotOf, width } = this.scene
    const obstacles = this.#near(of, others)
    let awkward: Label | undefined
    const tried: Wording[] = []
    for (const wording of wordings) {
      const { lines, loss } = wording
      if (isRuledOut(wording, tried)) continue
      // A better place is worth some details, or one more line.
      if (awkward && (loss >= awkward.loss + losses.note || lines.length > awkward.lines.length + 1)) continue
      tried.push(wording)
      const spots =
        'journey' in of ? spotsAlong(of, wording, this.extent) : spotsBeside(of, wording, rows[slotOf[of.step]], width)
      for (const spot of spots) {
        const shape = shapeOfBox(spot.box, spot.angle)
        const crosses = this.#crossesLane(shape.x, reach(shape, 1, 0))
        // A level text on a lane would seem to belong to the lane.
        if (crosses && !spot.angle) continue
        const isAwkward = crosses || spot.isAside
        if ((isAwkward && awkward) || !this.#isFree(shape, spot, of, obstacles)) continue
        const label = { of, index, lines, loss, shape, ...spot }
        if (!isAwkward) return label
        awkward = label
      }
    }
    return awkward
  }

  /** The last resort for the label of an arrow: anywhere in the row of its end. No arrow passes through the margins. */
  #ledLabelFor(subject: Subject, others: readonly Label[]): Label | undefined {
    const { of, index } = subject
    if (!('journey' in of)) return undefined
    const end = of.target ?? around(of.x2, of.y2, 10, 10)
    const obstacles = this.#near(of, others)
    const tried: Wording[] = []
    for (const wording of this.wordingsOf(subject)) {
      const { lines, loss, width } = wording
      if (lines.length > 3 || isRuledOut(wording, tried)) continue
      tried.push(wording)
      const isBetweenLanes = (x: number) => !this.#crossesLane(x, width / 2)
      for (const spot of spotsLedFrom(end, wording, gutter, this.scene.width, isBetweenLanes)) {
        const shape = shapeOfBox(spot.box)
        if (!this.#isFree(shape, spot, of, obstacles)) continue
        // Beyond other lanes, a label is easily taken for theirs.
        const { x1, x2 } = spot.leader!
        const passed = this.scene.lanes.filter(({ x }) => (x - x1) * (x - x2) < 0).length
        return { of, index, lines, loss: loss + (passed > 0 ? 5 : 1) * losses.place, shape, ...spot }
      }
    }
    return undefined
  }

  #near(of: Arrow | Mark, others: readonly Label[]): Obstacle[] {
    const [top, bottom] = 'journey' in of ? [of.y1, of.y2] : [of.y, of.y]
    const range = { top: top - furthestPx, bottom: bottom + furthestPx }
    const texts = others
      .filter(({ shape }) => meets(range, shape.y - furthestPx, shape.y + furthestPx))
      .flatMap(shapesOf)
    return [
      ...this.#obstacles.filter((obstacle) => meets(range, obstacle.top, obstacle.bottom)),
      ...texts.map((shape) => obstacleOf(shape)),
    ]
  }

  #crossesLane(centre: number, halfWidth: number): boolean {
    return this.scene.lanes.some(({ x }) => Math.abs(x - centre) < halfWidth + 3)
  }

  #isFree(shape: Shape, { leader }: Spot, of: Arrow | Mark, obstacles: readonly Obstacle[]): boolean {
    const [across, down] = [reach(shape, 1, 0), reach(shape, 0, 1)]
    const [top, bottom] = [shape.y - down, shape.y + down]
    if (top < this.extent.top || bottom > this.extent.bottom) return false
    if (shape.x - across < gutter - 0.01 || shape.x + across > this.scene.width) return false
    const isAlong = 'journey' in of && (shape.sin !== 0 || of.kind === 'inFlight')
    const fromArrows = clearances[!('journey' in of) ? 'fromNote' : isAlong ? 'fromAlong' : 'fromLevel']
    const isClear = (obstacle: Obstacle) =>
      !meets(obstacle, top, bottom) ||
      obstacle.right < shape.x - across ||
      obstacle.left > shape.x + across ||
      areClear(shape, obstacle.shape, obstacle.arrow && obstacle.arrow !== of ? fromArrows : clearances.solid)
    // A dotted line may cross arrows, but no text.
    const line = leader && shapeOfLine(leader)
    return (
      obstacles.every(isClear) && (!line || obstacles.every(({ arrow, shape }) => arrow || areClear(line, shape, -0.5)))
    )
  }
}
