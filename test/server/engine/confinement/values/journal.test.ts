/** The journal of an owned node's writes, against texts of the data at each moment. */
import assert from 'node:assert/strict'
import { wasEqual, wasSame } from '../../../../../server/engine/confinement/values/journal/comparison.js'
import { Journal } from '../../../../../server/engine/confinement/values/journal/journal.js'
import { Past } from '../../../../../server/engine/confinement/values/journal/past.js'
import { holdsNoActor, proxyOf, watchedOf } from '../../../../../server/engine/confinement/values/journal/watched.js'
import { Random } from '../../../../../server/engine/search/index.js'
import { effort, scaledTest, test } from '../../../../effort.js'
import { Counts } from '../../../../seeded.js'
import { firstData, objectsIn, partsIn, textOf, writeAtRandom } from './randomWrites.js'

const newJournal = (mayEvade = false) =>
  new Journal({ isActor: (object) => '$actor' in object, isConstant: Object.isFrozen, mayEvade })

function tracked<T extends object>(first: T, journal = newJournal()) {
  const moment = journal.settle([first])
  return { journal, moment, data: proxyOf(first) }
}

/** Also tells which objects are one. */
function aliasesOf(data: object): string {
  const all = objectsIn(data)
  return all.map((each) => partsIn(each).map((part) => all.indexOf(part as object))).join(' ')
}

scaledTest('each earlier moment can be read, compared and restored', () => {
  const size = effort(100, 3000)
  const counts = new Counts({ 'equal after a change': size, rewound: size })
  for (const seed of counts.seeds(1)) {
    const random = new Random(seed, 'writes')
    const draw = (count: number) => random.below(count)
    let { journal, data, moment: start } = tracked(firstData())
    let moments = [{ moment: start, data, text: textOf(data), aliases: aliasesOf(data) }]
    const compare = (moment: number) => {
      for (const earlier of moments) {
        const view = new Past(earlier.moment).of(earlier.data)
        assert.deepEqual([textOf(view), aliasesOf(view)], [earlier.text, earlier.aliases], `seed ${seed}`)
        const isEqual = earlier.text === textOf(data)
        assert.equal(wasEqual(earlier.data, earlier.moment, data), isEqual, `seed ${seed}`)
        const isSame = isEqual && earlier.aliases === aliasesOf(data)
        assert.equal(wasSame([earlier.data], earlier.moment, [data]), isSame, `seed ${seed}`)
        if (isEqual && view !== data) counts.add('equal after a change')
      }
      moments.push({ moment, data, text: textOf(data), aliases: aliasesOf(data) })
    }
    for (let step = 0; step < 12; step++) {
      const before = { data, text: textOf(data), objects: objectsIn(data) }
      for (let writes = draw(5); writes > 0; writes--) {
        if (draw(6) === 0) data = { ...data, log: [...data.log] }
        else writeAtRandom(data, draw)
        if (draw(3) === 0) compare(journal.mark([data]))
      }
      if (draw(4) === 0) {
        start = journal.rewind(start)
        data = before.data
        assert.equal(textOf(data), before.text, `seed ${seed}`)
        assert.ok(objectsIn(data).every((each, at) => each === before.objects[at]))
        counts.add('rewound')
      } else {
        const aliases = aliasesOf(data)
        start = journal.settle([data])
        data = proxyOf(data)
        assert.equal(aliasesOf(data), aliases, `seed ${seed}`)
      }
      compare(start)
      moments = moments.slice(draw(moments.length))
      journal.forget(moments[0].moment)
    }
    assert.ok(journal.isComplete)
  }
})

test('the past shares all that has not changed, and refuses writes', () => {
  const { journal, moment, data } = tracked({ log: [{ n: 0 }, { n: 1 }], other: [1] })
  data.log[1].n = 2
  data.log.push({ n: 3 })
  journal.settle([data])
  const past = new Past(moment).of(data)
  assert.deepEqual(past, { log: [{ n: 0 }, { n: 1 }], other: [1] })
  assert.ok(past.other === data.other && past.log[0] === data.log[0])
  assert.throws(() => past.log.push({ n: 4 }), TypeError)
})

test('replaced contexts and forgotten moments take no memory', () => {
  let { journal, data } = tracked({ log: [0] })
  for (let step = 0; step < 50; step++) {
    data.log.push(step)
    data = { ...data }
    journal.forget(journal.settle([data]))
    data = proxyOf(data)
  }
  const { holders, changes } = watchedOf(data.log)!
  assert.deepEqual([holders.size, changes.length], [1, 0])
})

test('it knows which objects hold no actor', () => {
  const { journal, data } = tracked({ log: [{ n: 0 }], jobs: [{}] as { worker?: object }[] })
  data.jobs[0].worker = { $actor: 'worker' }
  journal.mark()
  assert.deepEqual([data, data.jobs, data.log].map(holdsNoActor), [false, false, true])
})

test('it gives up on an object whose writes it cannot notice, and leaves its aliases as they are', () => {
  const holders = [
    (entry: object) => new Set([entry]),
    (entry: object) => new Map([[entry, 1]]),
    (entry: object) => Object.freeze([entry]),
    (entry: object) => Object.assign(new Error(), { entry }),
    () => new Date(0),
    () => new Uint8Array(1),
  ]
  for (const holderOf of holders) {
    const { journal, data } = tracked({ log: [] as unknown[] })
    const entry = { n: 0 }
    data.log.push(entry, holderOf(entry))
    journal.settle([data])
    assert.deepEqual([journal.isComplete, data.log[0] === entry], [false, true], String(holderOf))
  }
  assert.equal(tracked({ index: new Map() }, newJournal(true)).journal.isComplete, false)
})
