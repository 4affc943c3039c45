/**
 * `node out/test/bench/driver.js [messages a second ...]` measures how fast `drive` passes messages on, and what they cost.
 * One program asks and another one answers, and the network between them has no latency of its own. So a message takes
 * what the driver and the receiving program need for it. Other programs on the machine lengthen the times, but hardly
 * the processor time.
 */
import { constant, programOnly, protocol, seconds } from '../../protocols/model/index.js'
import { drive } from '../../server/features/programs/drive.js'

/** Duration of a measurement, in seconds. */
const length = 5
/** Time at the start that is not measured, in milliseconds. */
const warmUp = 500

/** What the asking program has measured. Times in milliseconds. */
interface Measured {
  readonly answers: number
  readonly half: number
  readonly most: number
  readonly cpu: number
}

/** Asks steadily. In the end it prints the times of its messages on stderr: half a round trip each. */
const asking = (perSecond: number) => `
  const sent = []
  const times = []
  let begun
  const print = (dest, body) => process.stdout.write(JSON.stringify({ src: 'asking1', dest, body }) + '\\n')
  const ask = () => {
    begun ??= performance.now()
    while (sent.length < (performance.now() - begun) * ${perSecond / 2000}) {
      print('answering1', { type: 'ask', msg_id: sent.length, text: 'What is the time?' })
      sent.push(performance.now())
    }
  }
  const report = () => {
    const measured = times.slice(times.length * ${warmUp / 1000 / length}).sort((one, other) => one - other)
    const at = (share) => measured[Math.floor(share * measured.length)]
    const { user, system } = process.cpuUsage()
    console.error(JSON.stringify({ answers: times.length, half: at(0.5), most: at(0.95), cpu: (user + system) / 1000 }))
  }
  require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
    const { src, body } = JSON.parse(line)
    if (body.type === 'init') {
      print(src, { type: 'init_ok' })
      const timer = setInterval(ask, 1)
      setTimeout(() => clearInterval(timer), ${length * 1000})
      setTimeout(report, ${length * 1000 + 500})
    } else times.push((performance.now() - sent[body.in_reply_to]) / 2)
  })`

const answering = `
  require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
    const { src, dest, body } = JSON.parse(line)
    const type = body.type === 'init' ? 'init_ok' : 'answer'
    process.stdout.write(JSON.stringify({ src: dest, dest: src, body: { type, in_reply_to: body.msg_id } }) + '\\n')
  })`

const two = protocol({
  name: 'Two programs',
  nodes: { asking: { machine: programOnly }, answering: { machine: programOnly } },
})

async function row(perSecond: number) {
  const before = process.cpuUsage()
  const { driven } = await drive(two, {
    program: { asking: ['node', '-e', asking(perSecond)], answering: ['node', '-e', answering] },
    network: { latency: constant(0) },
    duration: seconds(length + 1),
  })
  const { user, system } = process.cpuUsage(before)
  const said = driven?.trace.steps.findLast(({ text }) => text.startsWith('asking1: '))?.text ?? ''
  const { answers, half, most, cpu }: Measured = JSON.parse(said.slice('asking1: '.length))
  return {
    'messages/s asked': perSecond,
    'messages/s': Math.round((2 * answers) / length),
    'a message, median ms': half.toFixed(2),
    'in 95 of 100, ms': most.toFixed(2),
    'driver, µs of processor time a message': ((user + system) / (2 * answers)).toFixed(0),
    'asking program, µs': ((1000 * cpu) / (2 * answers)).toFixed(0),
  }
}

const rates = process.argv.slice(2).map(Number)
const rows: object[] = []
for (const rate of rates.length > 0 ? rates : [1000, 4000]) rows.push(await row(rate))
console.table(rows)
