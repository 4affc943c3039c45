/** A checkpoint whose search has lost fewer messages must not hide the runs that lose them. */
import assert from 'node:assert/strict'
import fs from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { test } from 'node:test'
import { type Machines, type Network, type Protocol, protocol } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { readContent, writeContent } from '../../../../../server/engine/search/checkpoint/fileFormat.js'
import { resumed, saved } from '../../../../oracles/laws/support/checkpoints.js'
import { type Condition, hears, hearsOnly, recorder, sender } from '../../../../trap.js'

const modelOf = (order: Network['order'], isBad: Condition, losesMessages?: boolean) =>
  protocol<Machines, string>({
    name: 'Lost messages',
    nodes: { a: sender('x', 'y', 'z'), b: { ...recorder(), durable: ['heard'] } },
    network: { order },
    faults: { crash: { max: 1, nodes: ['b'], losesMessages } },
    properties: ({ always }) => ({ safe: always((state) => !isBad(state as never)) }),
  }) as Protocol

test('a checkpoint of a release whose crashes lost no messages gives the verdict of a fresh check', async (t) => {
  const folder = await fs.mkdtemp(path.join(os.tmpdir(), 'protocol-notebook-losses-'))
  t.after(() => fs.rm(folder, { recursive: true }))
  const options = { threads: 1, order: 'depth-first', complete: true } as const
  const opened = async (name: string, losesMessages?: boolean) => {
    const file = path.join(folder, name)
    const model = modelOf('fifo', hears('y'), losesMessages)
    assert.ok(await saved(model, 1000, { ...options, checkpoint: { file, every: 60 } }))
    const handle = await fs.open(file)
    t.after(() => handle.close())
    return readContent<Record<string, unknown>>(handle.fd)
  }
  // That release wrote the states of `losesMessages: false` for a protocol without the option.
  const [waiting, losing] = [await opened('waiting', false), await opened('losing')]
  const { subject, protocol: digest } = losing.header
  const file = path.join(folder, 'old')
  const handle = await fs.open(file, 'w')
  await writeContent(handle, { ...waiting.header, subject, protocol: digest, losesMessages: undefined }, waiting.arrays)
  await handle.close()
  const report = await check(modelOf('fifo', hears('y')), { ...options, checkpoint: file })
  assert.equal(report.verdict, 'violated')
})

test('a checkpoint without unseen losses does not serve a property that reads `messages`', async () => {
  // No digest can tell the two protocols apart.
  const hidden = new WeakMap<object, Condition>([[modelOf, hears('none')]])
  const made = () => modelOf('unordered', (state) => hidden.get(modelOf)!(state))
  const report = await resumed(made(), 6, () => {
    hidden.set(modelOf, hearsOnly(''))
    return made()
  })
  // The check may refuse the file as that of another protocol.
  assert.equal(report?.verdict ?? 'violated', 'violated')
})

test('a checkpoint of a release that isolated nodes only from each other is not resumed', async (t) => {
  const folder = await fs.mkdtemp(path.join(os.tmpdir(), 'protocol-notebook-losses-'))
  t.after(() => fs.rm(folder, { recursive: true }))
  const [file, older] = [path.join(folder, 'new'), path.join(folder, 'old')]
  const options = { threads: 1, order: 'depth-first', complete: true } as const
  const model = protocol<Machines, string>({
    name: 'Isolation',
    nodes: { a: sender('x', 'y', 'z'), b: recorder(), c: recorder() },
    faults: { partition: { max: 1, shape: 'isolate', nodes: ['a', 'c'] } },
    properties: ({ always }) => ({ safe: always((state) => !hears('none')(state as never)) }),
  }) as Protocol
  assert.ok(await saved(model, 6, { ...options, checkpoint: { file, every: 60 } }))
  await using saving = await fs.open(file)
  const { header, arrays } = readContent<Record<string, unknown>>(saving.fd)
  await using old = await fs.open(older, 'w')
  await writeContent(old, { ...header, isolatesFromAll: undefined }, arrays)
  const { warnings } = await check(model, { ...options, checkpoint: older })
  assert.match(String(warnings), /cut an isolated node off from fewer nodes.*The search began again/)
})
