/**
 * Law 1 for links: nothing that a search with a bound on messages violates holds with any number of them. Each trial has
 * a protocol of the usual generator, which has every feature, and some that are made to retry.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import type { Protocol } from '../../../protocols/model/index.js'
import { obstacleToLinks, scopeOfLinks } from '../../../server/engine/checker/anyMessages.js'
import { withOnlyProperties } from '../../../server/engine/checker/attempts/attempt.js'
import { inTask, pure } from '../../../server/engine/confinement/index.js'
import { precisions } from '../../../server/strategies/messageSets/task.js'
import { searchedLinks } from '../../server/strategies/messageSets/searchedLinks.js'
import { literal } from '../fuzz/source.js'
import { withLosses } from '../reference/random/withFaults.js'
import { searchLevels } from '../reference/search.js'
import { protocolSpec } from './random/drawProtocols.js'
import { protocolOf } from './random/protocols.js'
import { intermittentSpec, retryingProtocol, retryingSpec } from './random/retrying.js'
import { assertCoversRealStates } from './support/coveredStates.js'
import { checked, deniesRun, isShownByRun, type Law, unlessRefused } from './support/law.js'

const maxStates = { links: 1500, reference: 80, plain: 3000, covered: 500 }
const specs = { retrying: retryingSpec, intermittent: intermittentSpec }
const ofEachTrial = ['retrying', 'retrying', 'retrying', 'intermittent'] as const

const assertCovers = async ({ search }: ReturnType<typeof searchedLinks>) =>
  unlessRefused(() => inTask(() => pure(() => assertCoversRealStates(search, maxStates.covered))))

const searched = (protocol: Protocol, choice: number) =>
  unlessRefused(() =>
    inTask(() => pure(() => searchedLinks(protocol, maxStates.links, precisions[choice % precisions.length]))),
  )

/** The checker's plain search gets much further than the reference. @returns was there anything to compare? */
async function compareWithPlain(protocol: Protocol, ruledOut: readonly string[], inFlight: number): Promise<boolean> {
  const options = { only: ruledOut, inFlight, states: maxStates.plain, reductions: 'none' } as const
  const plain = ruledOut.length > 0 ? await checked(protocol, options) : undefined
  for (const name of plain ? ruledOut : []) {
    const found = plain!.properties[name]
    const steps = found.trace?.steps.map(({ text }, index) => `${index === found.trace?.loop ? 'loop: ' : ''}${text}`)
    const isWithMore = found.anyMessages && plain!.statistics.outside > 0
    assert.ok(!isShownByRun(found) || isWithMore, `The links deny a run for "${name}":\n  ${steps?.join('\n  ')}`)
  }
  return plain !== undefined
}

/**
 * @param hasDefaults do its crashes and partitions lose messages? Most drawn ones do not, because the rules for waiting
 *   messages need that.
 * @returns what was compared; `undefined` if the links have decided nothing
 */
export async function compareRetrying(
  seed: number,
  kind: keyof typeof specs = 'retrying',
  hasDefaults = false,
): Promise<string | undefined> {
  const [drawn] = await fc.sample(fc.noBias(specs[kind]), { seed, numRuns: 1 })
  const spec = hasDefaults ? withLosses(drawn, undefined, undefined) : drawn
  const declared = await unlessRefused(async () => retryingProtocol(spec))
  const links = declared && (await searched(declared, seed))
  if (!links || links.ruledOut.length === 0) return undefined
  const isEntered = (name: string) => !links.ruledOut.includes(name.replace(/^\w+/, 'never'))
  // Whatever holds because a pair of states is never entered would only cost time.
  const claims = links.ruledOut.filter((name) => name.startsWith('never') || isEntered(name))
  try {
    const { answer } = searchLevels(
      withOnlyProperties(declared, claims),
      { inFlight: 2 + (seed % 2) },
      maxStates.reference,
    )
    const isWhole = Object.values(answer.cut).every((count) => count === 0)
    for (const [name, { verdict }] of Object.entries(answer.properties))
      assert.ok(verdict === 'holds' || (verdict === 'unknown' && !isWhole), `"${name}" is ${verdict} in the reference`)
    await compareWithPlain(declared, claims, 4)
    await assertCovers(links)
    return isWhole ? 'finite' : 'retrying'
  } catch (error) {
    throw new Error(`${error}\nin compareRetrying(${seed}, '${kind}', ${hasDefaults}), which is ${literal(spec, '')}`, {
      cause: error,
    })
  }
}

async function compareFeatures(declared: Protocol, choice: number): Promise<string | undefined> {
  const scope = obstacleToLinks(declared, {}) ? [] : scopeOfLinks(declared)
  const links = scope.length > 0 ? await searched(withOnlyProperties(declared, scope), choice) : undefined
  if (!links) return undefined
  if (links.found.length > 0) {
    const plain = await checked(declared, { only: links.found, states: maxStates.plain, reductions: 'none' })
    for (const name of plain ? links.found : []) assert.ok(!deniesRun(plain!.properties[name]), `"${name}" has no run`)
  }
  if (links.ruledOut.length > 0) await assertCovers(links)
  return (await compareWithPlain(declared, links.ruledOut, 4)) ? 'every feature' : undefined
}

export const retries: Law = {
  protocols: protocolSpec
    .filter(({ timing, capacity }) => timing.kind === 'asynchronous' && !capacity)
    .map((spec) => ({ ...spec, growing: undefined })),
  async verify({ spec, choice }) {
    const kinds: (string | undefined)[] = []
    for (const [index, kind] of ofEachTrial.entries())
      kinds.push(
        await compareRetrying(
          choice * 1024 + ((JSON.stringify(spec).length + index) % 1024),
          kind,
          (choice + index) % 2 === 0,
        ),
      )
    const declared = await unlessRefused(async () => protocolOf(spec))
    const ofFeatures = declared && (await compareFeatures(declared, choice))
    return [ofFeatures, kinds.includes('retrying') && 'retrying'].filter(Boolean).join(' and ') || undefined
  },
}
