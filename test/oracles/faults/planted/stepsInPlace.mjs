/** Faults in the shortcuts of a machine that changes its context in place. */

const trap = 'test/server/engine/confinement/values/changes.test.ts'
const changes = 'server/engine/confinement/values/inPlace/changes.ts'
const refusals = 'server/engine/semantics/locals/refusedInputs.ts'
const drafts = 'server/engine/confinement/values/inPlace/drafts.ts'
const places = 'server/engine/confinement/values/inPlace/places.ts'
const reuse = 'server/engine/semantics/locals/stepsByReads.ts'
const trapOfReuse = 'test/server/engine/semantics/stepsByReads.test.ts'

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const stepsInPlace = {
  changedItemIsMissed: {
    file: changes,
    replace: 'Object.is(item, before![at]) && ',
    by: '',
    trap,
    test: 'may change only two swapped items',
  },
  renamedKeyIsMissed: {
    file: changes,
    replace: 'key === before![at] && ',
    by: '',
    trap,
    test: 'may change only a key in the place of another',
  },
  guardSeesOnlySharedContext: {
    file: refusals,
    replace: 'stepper.refuses(copy, ',
    by: 'stepper.refuses(snapshot!, ',
    trap,
    test: 'tells equal objects apart',
  },
  guardSeesOnlyCopy: {
    file: refusals,
    replace: '!stepper.refuses(snapshot!, event)',
    by: 'false',
    trap,
    test: 'may have changed the context',
  },
  guardSeesOneOrder: {
    file: 'server/engine/confinement/values/orders.ts',
    replace: 'if (running.orderReads === before) return value',
    by: 'running.orderReads = before; if (value) return value',
    trap,
    test: 'sees the order in which a Set was filled',
  },
  inputSkipsEventless: {
    file: 'server/engine/semantics/machine/localStepper.ts',
    replace: '.length > 0) || hasOpenAlways(snapshot, event)',
    by: '.length > 0)',
    trap,
    test: 'may enable an eventless one',
  },
  readIsMissed: {
    file: drafts,
    replace: 'this.reads.add(place)\n    if (typeof value',
    by: 'if (typeof value',
    trap: trapOfReuse,
    test: 'depends on a field deep inside',
  },
  listingIsMissed: {
    file: drafts,
    replace: '    this.readWhole()\n    const { parts }',
    by: '    const { parts }',
    trap: trapOfReuse,
    test: 'depends on a list of keys',
  },
  replacedObjectIsPatched: {
    file: drafts,
    replace: 'if (isContainer(old)) this.reads.add(place.whole)',
    by: '',
    trap: trapOfReuse,
    test: 'replaces a whole object',
  },
  sentObjectIsNotRead: {
    file: changes,
    replace: 'entry?.draft?.readWhole()',
    by: '',
    trap: trapOfReuse,
    test: 'sends the object that the context has',
  },
  arrayIsAnObject: {
    file: places,
    replace: 'Array.isArray(value) ? anArray : anObject',
    by: 'anObject',
    trap: trapOfReuse,
    test: 'depends on the kind of a container',
  },
  aliasedStateIsServed: {
    file: reuse,
    replace: 'return isOnlyContext(all[local])',
    by: 'return all[local].up',
    trap: trapOfReuse,
    test: 'depends on an alias',
  },
  choiceIsMissed: {
    file: reuse,
    replace: 'reads.add((choices[place] ??= new Choosing(tape.choices[place], place)))',
    by: '',
    trap: trapOfReuse,
    test: 'has all its outcomes',
  },
}
