/** The first notebook of a function gives a verdict as it is. All cases share one kernel and one program. */
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { CellRunner } from '../../../../../server/features/init/cellRunner.js'
import { notebookText } from '../../../../../server/features/init/functions/notebookText.js'
import { Runs } from '../../../../../server/features/init/functions/trial/runs.js'
import { search } from '../../../../../server/features/init/functions/trial/search.js'
import { TypeService } from '../../../../../server/runtime/language/types/typeServiceThread.js'
import { kernelPath, typeService } from '../../../../bundles.js'
import { projectWith } from '../../../../protocols/drivers/clients.js'
import { files } from './project.js'

const folder = projectWith(files)
const path = join(folder, 'all.protocol.md')
const types = new TypeService(typeService)
const runner = new CellRunner(path, { kernelPath, memoryLimitBytes: 2 ** 31, trusted: () => true })
after(() => Promise.all([types.dispose(), runner.stop()]))

const place = { notebook: 'all', cell: 'cell' }

/** The notebook, whose types must be right, and what each of its checks finds violated. */
async function tried(file: string, name: string): Promise<{ text: string; verdicts: string[] }> {
  types.update({ uri: 'all', path, cells: [] })
  const answer = await types.ask('handlerNotebook', place, { path: join(folder, file), name })
  assert.ok(answer && 'draft' in answer)
  const runs = new Runs((code, stays) => runner.evaluate(code, stays))
  const { draft, ...findings } = await search(answer.draft, runs, new AbortController().signal)
  const text = notebookText(draft, findings)
  const [first, ...others] = [...text.matchAll(/```ts protocol\n(.*?)```/gs)].map(([, code]) => code)
  types.update({ uri: 'all', path, cells: [{ id: 'cell', text: first + others.join('') }] })
  assert.deepEqual(await types.ask('typeErrors', place, {}), [], text)
  const verdicts: string[] = []
  for (const code of [
    first,
    ...others.map((other) => first.replace('await check(twoProcesses, { threads: 1 })', '') + other),
  ]) {
    const { report, refusal } = await runner.evaluate(code)
    assert.ok(report, `${refusal}\n${text}`)
    const open = Object.entries(report.properties).filter(([, { verdict }]) => verdict === 'violated')
    verdicts.push(open.length > 0 ? open.map(([name]) => name).join() : report.verdict)
  }
  return { text, verdicts }
}

const race = 'as if one ran after the other'

const cases: [title: string, file: string, name: string, verdicts: string[], text: RegExp][] = [
  [
    'adds the row that is looked up',
    'coupons.ts',
    'redeem',
    [race, race],
    /coupons: \[\{ code: 'code1', uses_left: 1 }]/,
  ],
  ['takes a function without `async`', 'coupons.ts', 'refill', ['holds', 'holds'], /process\.env\.DATABASE_URL = /],
  [
    'shows a mistake that the trial has met',
    'coupons.ts',
    'halve',
    ['holds', 'holds', `${race},no unhandled error`],
    /even a single run fails/,
  ],
  [
    'makes an instance, and rows with parents',
    'bookings.ts',
    'book',
    [race, race],
    /users: .*events: .*state: 'open'/s,
  ],
  [
    'calls a handler of Express in CommonJS',
    'wallet.cjs',
    'transfer',
    [race, race],
    /replaceModule\('.\/mail.cjs'.*toId: id2/s,
  ],
  ['gives a route its session and its body', 'route.ts', 'POST', ['holds', 'holds'], /role: 'admin', balance: 1/],
  [
    'gives a connection its transaction',
    'connection.ts',
    'take',
    ['holds', 'holds'],
    /uses_left: 1.*tx\.query\('begin'\)/s,
  ],
  [
    'answers the `fetch` of a route',
    'orders.cjs',
    'POST /coupons/:code',
    [race, race],
    /webService\('https:..pay.example'.*uses: 1/,
  ],
  [
    'repairs a schema, and replaces a guard alone',
    'like.ts',
    'like',
    [race, race],
    /bypassrls.*drop trigger "audit".*mayFail.*loadEnvFile.*replaceModule\('.\/lib.ts', \{ \.\.\.await .*verifyToken/s,
  ],
  [
    'gets past the conditions of a webhook',
    'hook.ts',
    'POST',
    [race, race],
    /HOOK_TOKEN.*createHmac.*'paid'.*'gold-2'/s,
  ],
  [
    'implements an interface, and replaces a validator',
    'shop.ts',
    'Shop.restock',
    [race, race],
    /replaceModule\('.\/port.ts'.*new SqlStock\(pool/s,
  ],
  ['finds a race that needs one process', 'credits.ts', 'spend', ['holds', race], /'credits:1': '1'/],
  ['makes the JSON of a key', 'login.ts', 'verify', [race, race], /JSON\.stringify\(\{ code: 'code1', attempts: 1 }\)/],
]

for (const [title, file, name, expected, pattern] of cases)
  test(`the first notebook of a function ${title}`, async () => {
    const { text, verdicts } = await tried(file, name)
    assert.match(text, pattern)
    assert.deepEqual(verdicts, expected, text)
  })

test('no trial has had an effect', () => assert.equal(existsSync(join(folder, 'sent')), false))
