/** Programs for tests, and a protocol that they take part in. */
import { assign, setup } from 'xstate'
import { register } from '../../../../protocols/library/index.js'
import { invoke, type Message, protocol, reply, respond, send } from '../../../../protocols/model/index.js'

/**
 * Command of a program in JavaScript.
 *
 * @param handle runs for each message but `init`, with `body`, `answer(message)` and `send(to, message)`
 * @param start runs at the start
 */
export const node = (handle: string, start = ''): string[] => [
  'node',
  '-e',
  `${start}
  require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
    const { src, dest, body } = JSON.parse(line)
    const send = (to, message) => console.log(JSON.stringify({ src: dest, dest: to, body: message }))
    const answer = (message) => send(src, { ...message, in_reply_to: body.msg_id })
    if (body.type === 'init') answer({ type: 'init_ok' })
    else { ${handle} }
  })`,
]

/** Command of a program like {@link node} that leaves the time to the driver. */
export const timeless = (handle: string, start = ''): string[] =>
  node(handle, start).map((part) =>
    part
      .replace("{ type: 'init_ok' }", "{ type: 'init_ok', time: 'driver' }")
      .replace(/\}\)$/, "send('driver', { type: 'done' }) })"),
  )

const client = setup({
  types: { events: {} as Message<{ type: 'write_ok' } | { type: 'read_ok'; value?: number }> },
}).createMachine({
  initial: 'writing',
  states: {
    writing: {
      entry: [invoke({ type: 'write', value: 1 }), send('server1', { type: 'write', value: 1 })],
      on: { write_ok: { target: 'written', actions: respond() } },
    },
    written: { after: { 20: 'reading' } },
    reading: {
      entry: [invoke({ type: 'read' }), send('server1', { type: 'read' })],
      on: { read_ok: { target: 'done', actions: respond(({ event }) => event.value) } },
    },
    done: { type: 'final' },
  },
})

const server = setup({
  types: {
    context: {} as { value: number },
    events: {} as Message<{ type: 'write'; value: number } | { type: 'read' }>,
  },
}).createMachine({
  context: { value: 0 },
  on: {
    write: { actions: [assign({ value: ({ event }) => event.value }), reply({ type: 'write_ok' })] },
    read: { actions: reply(({ context }) => ({ type: 'read_ok', value: context.value })) },
  },
})

/** A client writes 1 and then reads. */
export const store = protocol({
  name: 'A register',
  nodes: { client: { machine: client }, server: { machine: server, durable: ['value'] } },
  faults: { crash: { max: 1, nodes: ['server'] } },
  properties: ({ always, linearizable }) => ({
    'like a register': linearizable(register(0)),
    'only 1 is written': always(({ server }) => server[0].context.value <= 1),
  }),
})

/** Answers of a server that keeps its value in the variable `value`. */
export const register1 = `
  if (body.type === 'read') answer({ type: 'read_ok', value })
  if (body.type === 'write') { value = body.value; answer({ type: 'write_ok' }) }`

/**
 * A program that answers nothing, and goes on after the end of its stdin.
 *
 * @param file gets the process and the folder of the program when its first message arrives
 */
export const silent = (file: string): string[] =>
  node(
    `const { renameSync, writeFileSync } = require('node:fs')
    const file = ${JSON.stringify(file)}
    writeFileSync(file + '.new', JSON.stringify({ pid: process.pid, folder: process.env.DATA_FOLDER }))
    renameSync(file + '.new', file)`,
    'setInterval(() => {}, 1000)',
  )
