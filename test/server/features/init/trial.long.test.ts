/** The trial of a starter notebook repairs it, and keeps the machine's bugs. All cases share one kernel and one program. */
import assert from 'node:assert/strict'
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { briefReportText } from '../../../../server/common/text/briefReport.js'
import { plain } from '../../../../server/common/text/style.js'
import { CellRunner } from '../../../../server/features/init/cellRunner.js'
import { notebookText } from '../../../../server/features/init/notebookText.js'
import { repair } from '../../../../server/features/init/trial/repair.js'
import { TypeService } from '../../../../server/runtime/language/types/typeServiceThread.js'
import { kernelPath, typeService } from '../../../bundles.js'
import { root } from '../../../docs/pages.js'

const folder = mkdtempSync(join(tmpdir(), 'trial-'))
cpSync(join(root, 'test/server/features/init/fixtures'), folder, { recursive: true })
const path = join(folder, 'all.protocol.md')
const types = new TypeService(typeService)
const runner = new CellRunner(path, { kernelPath, memoryLimitBytes: 2 ** 30, trusted: () => true })
after(async () => {
  await Promise.all([types.dispose(), runner.stop()])
  rmSync(folder, { recursive: true })
})

const place = { notebook: 'all', cell: 'cell' }
const cellOf = (notebook: string): string => /```ts protocol\n(.*)```/s.exec(notebook)![1]

async function outputOf(notebook: string): Promise<string> {
  const { report, refusal } = await runner.evaluate(cellOf(notebook))
  return report ? briefReportText(report, { style: plain, width: 1000 }) : `Refused: ${refusal}`
}

/** The notebook of a machine, whose types must be right. */
async function notebookOf(file: string, machine: string): Promise<string> {
  types.update({ uri: 'all', path, cells: [] })
  const answer = await types.ask('firstNotebook', place, { path: join(folder, file), machine })
  assert.ok(answer && 'draft' in answer)
  const text = notebookText(await repair(answer.draft, { run: (code) => runner.evaluate(code), progress() {} }))
  types.update({ uri: 'all', path, cells: [{ id: 'cell', text: cellOf(text) }] })
  assert.deepEqual(await types.ask('typeErrors', place, {}), [], text)
  return text
}

const holds = /^✓ All 3 properties hold/

const cases: [title: string, machine: string, output: RegExp, text?: RegExp][] = [
  ['shows the dead end behind an error', 'feed', /can never leave `failed`\. No transition leads out of it/],
  ['shows a hang although an event is still taken', 'editor', /can never leave `saving`/],
  ['shows the state that lacks a declared event', 'dialog', /can never leave `visible`/, /No state takes.*`close`/],
  ['shows a wrong guard beside a bound', 'basket', /never enters `ordered` inside the bound.*terms on accept/],
  ['keeps an empty string that throws', 'search', /No text.*rests on the made-up `text: ""` of `find`/],
  ['keeps an empty list that throws', 'playlist', /rests on the made-up `songs: \[\]` of `load`/],
  ['keeps an event about an item that is gone', 'inbox', /reading 'id'.*made-up `id: "one"` of `open`/],
  ['tries a missing value where the code expects one', 'account', /made-up `body.plan: undefined` of `loaded`/],
  ['keeps an error that a narrow model lacks', 'brokenMixer', /Too loud/, /states: \d+/],
  ['knows listeners, and promises that cannot fail', 'relay', /actor "parse" fails/, /pause: .*rejects: \[\]/],
  ['lets a promise fail that waits for others', 'batch', /actor "all" fails/],
  ['declares the actors of the application', 'panel', /never enters `unused`/, /system: { root: /],
  ['lets a machine send to an actor of its input', 'field', holds, /parent: 'outside'/],
  ['passes the end of a line, and names it', 'greeter', /^✓.*may stay forever in “welcome”/],
  ['names a state that needs a rare value', 'vault', /^✓.*need not enter “open”/],
  ['tries both answers of a guard that no value passes', 'signUp', /^✓(?!.*need not)/, /isCode: \(\) => choose/],
  ['gives a placeholder the fields that are read', 'scales', holds, /grams: 1/],
  ['takes values from the parameters of a guard', 'desk', /^✓(?!.*need not)/, /role: 'clerk'/],
  ['sends an event that the machine also raises', 'kettle', holds, /Assumes that your application sends/],
  ['names a state that lies beyond a bound', 'countdown', /^✓.*need not enter “over”/],
  ['narrows a large model', 'mixer', /^✓.*mixer, narrowed/],
  ['names the members of a union that it leaves out', 'calendar', holds, /also allows hour: \d+, .* and 7 more/],
  ['takes a class field, pools strings and shuffles once', 'Table.machine', holds, /random: \[0\.5\].*dealer: 'two'/s],
]

const casesOfValues: typeof cases = [
  ['combines the values of three fields', 'parcel', /reading 'zip'/],
  ['also rejects with an error that lacks what is read', 'saver', /reading 'text'/],
  ['keeps a guard that throws', 'gate', /reading 'name'/],
  [
    'blames no right guard',
    'picky',
    /^✓.*need not enter “heavy”, “tagged”,? (and )?“rare”/,
    /files: \[\].*files: null/s,
  ],
  ['shows a wrong guard among many combinations', 'board', /never enters `never`/],
  ['tries each key of a table, and text that is no JSON', 'reader', /^(?=.*`month: 13`)(?=.*`text: "no JSON"`)/s],
]

const casesOfTimers: typeof cases = [
  ['shows a timeout that a shorter timer always resets', 'poller', /can never leave `waiting`/],
  ['shows such a timeout beside a bound', 'countingPoller', /never enters `timedOut`/],
  ['blames no timeout that lies beyond the bound', 'patientPoller', /^✓.*timers in any order(?!.*need not)/],
  ['keeps the order of the timers of a state', 'toast', holds, /^ *timing: synchronous/m],
  ['keeps the order of the timers of regions', 'toastInRegions', holds],
  ['keeps the order of delayed events', 'toastByEvents', holds],
  ['shows an error in the real order of timers', 'earlyToast', /reading 'text'.*100 ms pass/s],
  ['keeps the order of timers that are an hour apart', 'longToast', holds, /^ *timing: synchronous/m],
  ['makes up a delay that the application provides', 'providedToast', holds, /delays: { duration: 1000 }/],
  ['does without time if there are too many ticks', 'blinkingToast', /^✓.*timers in any order/],
  ['does without time if a delay is no whole number', 'oddToast', /^✓.*timers in any order/],
]

const casesOfPauses: typeof cases = [
  ['shows a pause that a timer always restarts', 'restartedPause', /can never leave `waiting`/, /takes: 5000/],
  ['lets no timeout overtake a shorter pause', 'shortPause', /^✗ “no unreachable state”.*2 other properties hold/],
  ['says that the length of a pause is unknown', 'randomPause', /^✓.*pauses of any length/],
  ['lets a request after a pause take any time', 'slowRequest', /can never leave `stuck`/],
  ['shows a timeout that an interval always resets', 'tickingSession', /can never leave `open`/],
  ['lets a timeout of a callback fire once', 'ringingSession', holds, /max: 1, takes: 1000/],
  ['assumes no other sender of the event of a timer', 'countdown', /can never leave `one`/],
  ['gives no period to a callback that also sends at once', 'eagerSession', /^✓.*pauses of any length/],
  ['says that the timers of a callback lose their order', 'warnedSession', /^✓.*pauses of any length/],
  ['tries a given delay beyond all others together', 'fadingToast', /^✓(?!.*need not)/, /duration: 3000/],
  ['lets a given moment pass', 'expiringToken', /reading 'value'/],
  ['tries a given delay on both sides of another', 'lateRenewal', /reading 'value'.*start\(seconds 60\)/s],
  ['lets the clock run for a deadline', 'deadline', /^✓(?!.*need not)/, /skew: 0/],
  ['blames no dead end on a clock that stands still', 'farDeadline', /^✓.*time stands still.*“waiting”/],
]

const casesByFile = {
  'repairs.ts': cases,
  'values.ts': casesOfValues,
  'timers.ts': casesOfTimers,
  'pauses.ts': casesOfPauses,
}

for (const [file, all] of Object.entries(casesByFile))
  for (const [title, machine, output, text] of all)
    test(`the trial ${title}`, async () => {
      const notebook = await notebookOf(file, machine)
      assert.match(await outputOf(notebook), output)
      if (text) assert.match(notebook, text)
    })

test('only the assigner that cannot run is skipped, and the name says so', async () => {
  const text = await notebookOf('surroundings.ts', 'createPainter')
  assert.match(text, /without some actions.*\)\.machine.*pick: null/s)
  assert.doesNotMatch(text, /wet: null/)
})

test('an error is shown even if an assigner is skipped', async () => {
  assert.match(await outputOf(await notebookOf('surroundings.ts', 'brokenCaller')), /without some actions.*Broken/s)
})

test('a promise without onError may reject, unless its code is in view and cannot fail', async () => {
  const text = await notebookOf('surroundings.ts', 'loader')
  assert.deepEqual(text.match(/\w+(?=: \{.*rejects: \[\])/g), ['caught'])
})

test('notebooks that version 0.3.0 wrote keep their verdicts', async () => {
  const verdictsOf = async (name: string) => {
    const { report } = await runner.evaluate(cellOf(readFileSync(join(folder, `earlier/${name}.md`), 'utf8')))
    return Object.values(report!.properties).map(({ verdict }) => verdict)
  }
  assert.deepEqual(await verdictsOf('inbox'), ['holds', 'holds'])
  assert.deepEqual(await verdictsOf('playlist'), ['violated', 'holds'])
})
