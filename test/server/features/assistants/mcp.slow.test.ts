/** A client of the Model Context Protocol uses the tools as an assistant does, in a folder with a notebook. */
import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after } from 'node:test'
import { Client } from '@modelcontextprotocol/sdk/client/index.js'
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js'
import { ListRootsRequestSchema } from '@modelcontextprotocol/sdk/types.js'
import { fileAddress } from '../../../../server/common/editor/fileAddress.js'
import { type ToolInputs, type ToolName, tools } from '../../../../server/features/assistants/tools.js'
import { cli } from '../../../bundles.js'
import { textOf } from '../../../docs/pages.js'
import { longTest, test } from '../../../effort.js'
import { dice, endless } from '../../runtime/execution/protocols.js'
import { ticketsNotebook } from '../doubt/tickets.js'
import { correctedNotebook, lineOf, queueNotebook } from './queue.js'

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'protocol-notebook-')))
const file = join(folder, 'queue.protocol.md')
writeFileSync(file, queueNotebook)

const client = new Client({ name: 'assistant', version: '1' }, { capabilities: { roots: {} } })
client.setRequestHandler(ListRootsRequestSchema, () => ({ roots: [{ uri: fileAddress(folder) }] }))
const transport = new StdioClientTransport({ command: process.execPath, args: [cli, 'mcp'], cwd: tmpdir() })
await client.connect(transport)
after(async () => {
  await client.close()
  rmSync(folder, { recursive: true })
})

/** A notebook with a check that does not end. */
const endlessNotebook = `\`\`\`ts protocol\n${endless}\nawait check(counting)\n\`\`\``

/** A busy machine may need this time, in milliseconds. */
const timeout = 600_000
const seconds = timeout / 1000

interface Options {
  readonly onprogress?: (progress: { readonly message?: string | undefined }) => void
}

/** Answer of a tool. Fails if the tool refuses. */
async function ask<Name extends ToolName>(tool: Name, input: ToolInputs[Name], options: Options = {}) {
  const call = { name: tool, arguments: input }
  const { isError, content, structuredContent } = await client.callTool(call, undefined, { timeout, ...options })
  const [{ text }] = content as [{ readonly text: string }]
  assert.ok(!isError, text)
  assert.deepEqual(JSON.parse(text), structuredContent)
  // biome-ignore lint/suspicious/noExplicitAny: the assertions say what an answer has
  return structuredContent as any
}

/** Message of a tool that refuses. */
async function refusal<Name extends ToolName>(tool: Name, input: ToolInputs[Name]): Promise<string> {
  const { isError, content } = await client.callTool({ name: tool, arguments: input })
  assert.ok(isError)
  return (content as [{ readonly text: string }])[0].text
}

longTest('an answer has the changes of other cells, and names what did not run', async () => {
  const cells = [dice, 'rules.limit = 1', 'await check(dice)', 'process.exit()', 'await check(dice)']
  const text = `${cells.map((cell) => `\`\`\`ts protocol\n${cell}\n\`\`\`\n`).join('\n')}\n~~~ts\nawait check(dice)\n~~~\n`
  const { result, errors } = await ask('check_protocol', { text, protocol: 'dice', seconds })
  assert.match(result, /1 violated.*1 cell did not run/)
  assert.match(errors[0], /InputError/)
})

test('an assistant finds out why a queue loses jobs, and that a correction helps', async () => {
  const listed = await client.listTools()
  assert.deepEqual(
    listed.tools.map(({ name }) => name),
    Object.keys(tools),
  )

  const outline = await ask('outline_protocol', {})
  assert.equal(outline.file, 'queue.protocol.md')
  assert.deepEqual(outline.protocols[0].properties, [`no job is lost (always, line ${lineOf("'no job is lost'")})`])
  const [, worker] = outline.machines
  assert.ok(worker.states.includes(`  after patience → idle (line ${lineOf('after: { patience')})`))

  // The notebook has no check of its own.
  const found = await ask('check_protocol', { seconds })
  const [violation] = found.checks[0].violated
  assert.equal(violation.property, 'no job is lost')
  assert.equal(violation.at, `line ${lineOf("'no job is lost'")}`)
  assert.match(violation.why, /^queue1\b.*`waiting`/)
  assert.equal(violation.steps.at(-1), `5. worker1 ignores job(job 1) from queue1 (line ${lineOf('idle: {')})`)
  assert.deepEqual(violation.mishaps, ['3. worker1 times out before queue1 gets its `take`'])
  assert.ok(JSON.stringify(found).length < 1600, 'the answer has some hundred tokens')

  const explained = await ask('explain_protocol_trace', { trace: violation.trace, from: 4 })
  assert.deepEqual(explained.steps[0].sends, ['job(job 1) to worker1'])
  assert.equal(explained.atLast.queue1, 'up {added: [1], waiting: []}')

  const corrected = await ask('check_protocol', { file, text: correctedNotebook, seconds })
  assert.deepEqual(corrected.checks[0].holds, ['no job is lost'])
  assert.equal(corrected.errors, undefined)
  assert.equal(readFileSync(file, 'utf8'), queueNotebook, 'no tool changes the notebook')
})

longTest('an assistant doubts a protocol that holds, and is told to mend one that does not', async () => {
  const { result, findings } = await ask('doubt_protocol', { text: ticketsNotebook(), seconds })
  assert.match(result, /^The check kills \d of \d mutants/)
  assert.match(findings[0].found.join('\n'), /guard hasSeats \(line 10\): With/)
  const [, trace] = /Trace: (t\d+)/.exec(findings[1].found[0])!
  assert.match(JSON.stringify(await ask('explain_protocol_trace', { trace })), /crash/)
  const text = ticketsNotebook().replace('=> context.sold < 2', '=> context.no.seats')
  assert.match((await ask('doubt_protocol', { text, seconds })).errors[0], /hold before you doubt it/)
})

test('tools that run code say so, to clients and in the manual', async () => {
  const { text } = await ask('look_up_protocol_manual', { about: 'agents#tools' })
  for (const { name, annotations, description = '' } of (await client.listTools()).tools) {
    const runs = ['check_protocol', 'doubt_protocol', 'follow_protocol_run', 'simulate_protocol'].includes(name)
    assert.deepEqual(annotations, { readOnlyHint: !runs, destructiveHint: runs, openWorldHint: runs })
    assert.equal(description.includes('without a sandbox'), runs)
    assert.match(text, new RegExp(`^. .${name}.*\\b${runs ? 'yes' : 'no'}\\W+$`, 'm'))
  }
})

async function pagesOf(...question: Parameters<typeof ask>) {
  const pages = [await ask(...question)]
  while (pages.at(-1).rest) {
    const [, answer, page] = /answer "(\w+)" and page (\d+)/.exec(pages.at(-1).rest) ?? []
    pages.push(await ask('continue_protocol_answer', { answer, page: Number(page) }))
  }
  return pages
}

longTest('a long answer comes in pages, and each of its traces can be explained', async () => {
  const cell = `for (let n = 0; n < 110; n++)
    await check(jobs.with({ name: 'P' + n, properties: ({ always }) => ({ wrong: always(() => false) }) }), { depth: 1 })`
  const pages = await pagesOf('check_protocol', { cell, seconds })
  assert.match(pages[0].result, /110 violated/)
  assert.ok(pages.length > 1 && pages.every((page) => JSON.stringify(page).length <= 12_000))
  assert.deepEqual(
    pages.flatMap(({ checks }) => checks).map(({ protocol }) => protocol),
    Array.from({ length: 110 }, (_, n) => `P${n}`),
  )
  await ask('explain_protocol_trace', { trace: pages[0].checks[0].violated[0].trace })
})

test('an assistant walks through a protocol step by step', async () => {
  const { next, nodes } = await ask('follow_protocol_run', {})
  assert.equal(nodes.queue1, 'up {added: [], waiting: []}')
  const { step } = next.find(({ leadsTo }: { readonly leadsTo: string }) => leadsTo.startsWith('queue1 is given add'))
  const impossible = await ask('follow_protocol_run', { steps: [step, "{ deliver: 'job', to: 'worker1' }"] })
  assert.equal(impossible.possible, false)
  assert.match(impossible.why[0], /Step 2 cannot happen: worker1 receives job\. Possible instead: /)
})

longTest('an assistant tries an idea in a cell of its own, and measures', async () => {
  const cell = 'await check(jobs.with({ network: { loss: { max: 1 } }, name: "Lossy" }))\nawait check(job)'
  const { checks, errors } = await ask('check_protocol', { cell, seconds })
  assert.equal(checks[0].protocol, 'Lossy')
  assert.match(checks[0].violated[0].steps.at(-1), /is lost \(line 1 of the added cell\)$/)
  assert.match(errors[0], /^line 2 of the added cell: ReferenceError: job is not defined/)
  assert.match(errors[1], /^line 2 of the added cell: TS2552: Cannot find name 'job'\. Did you mean 'jobs'\?/)
  const { simulations } = await ask('simulate_protocol', { runs: 2, seconds })
  assert.match(simulations[0].result, /^no violation in 60 s of virtual time \(2 runs from seed 1\)$/)
  assert.ok(simulations[0].measures.some((line: string) => line.startsWith('messages sent  ')))
})

longTest('a check ends at its limit of time', async () => {
  const { result } = await ask('check_protocol', { text: endlessNotebook, seconds: 0.1 })
  assert.match(result, /^No property was judged\. Stopped after 0\.1 s\./)
})

test('the manual and the rules can be looked up', async () => {
  assert.match((await ask('look_up_protocol_manual', { about: 'PN113' })).title, /votes-counted-twice/)
  const options = await ask('look_up_protocol_manual', { about: 'docs/api/checking.md#type-checkoptions' })
  assert.equal(options.section, 'api/checking#type-checkoptions')
  const found = await ask('look_up_protocol_manual', { about: 'network loss' })
  assert.equal(found.section, 'protocols#network')
  assert.equal((await ask('look_up_protocol_manual', { about: found.others[0] })).section, found.others[0])
})

test('an assistant is sent to the skill and the guide to modelling, and gets both whole', async () => {
  assert.match(client.getInstructions() ?? '', /look_up_protocol_manual with "skill".* "modelling"/)
  const whole = async (about: string) =>
    (await pagesOf('look_up_protocol_manual', { about })).map(({ text }) => text).join('')
  assert.equal(await whole('modelling'), textOf('docs/modelling.md').trim())
  assert.equal(await whole('skill'), textOf('skills/protocol-notebook/SKILL.md').split('\n---\n')[1].trim())
})

test('a question that cannot be answered gets a message with what to do', async () => {
  assert.equal(
    await refusal('check_protocol', { file: 'queu.protocol.md' }),
    'queu.protocol.md: There is no such file.',
  )
  assert.match(await refusal('outline_protocol', { file: cli }), /is outside of the folders that are open/)
  assert.match(
    await refusal('outline_protocol', { file: '../x.protocol.md' }),
    /is outside of the folders that are open/,
  )
  const unknown = await refusal('check_protocol', { protocol: 'stack' })
  assert.equal(unknown, 'There is no protocol "stack"; there are jobs ("A queue for jobs").')
  assert.match(await refusal('explain_protocol_trace', { trace: 't999' }), /^There is no trace "t999"; the latest are /)
})

test('a long check reports its progress, and ends with the assistant, as the server does', async () => {
  const ended = new Promise<void>((resolve) => {
    client.onclose = resolve
  })
  const messages: (string | undefined)[] = []
  const onprogress: Options['onprogress'] = ({ message }) => {
    messages.push(message)
    // The client itself would end the process by force.
    Reflect.get(transport, '_process').stdin.end()
  }
  await assert.rejects(ask('check_protocol', { text: endlessNotebook, seconds }, { onprogress }), /closed/)
  await ended
  assert.match(messages[0] ?? '', /^Counting: (trying [a-z, ]+; )?[\d,]+ states/)
})
