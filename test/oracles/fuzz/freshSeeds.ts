/** Tries the oracles for a minute, from the seed in PROTOCOL_NOTEBOOK_SUBJECT on. All other trials repeat their seeds. */
import assert from 'node:assert/strict'
import { asOneCheck } from '../../../server/engine/code/perCheck.js'
import { test } from '../../effort.js'
import { type LawName, laws, tryLaw } from '../laws/laws.js'
import { changers, compiled, families, statecharts } from '../twin/seeds.js'

const durationMs = 60_000
const first = Number(process.env.PROTOCOL_NOTEBOOK_SUBJECT)
const names = Object.keys(laws) as LawName[]

test('the laws and the twin hold for a minute of fresh seeds', async (context) => {
  const end = performance.now() + durationMs
  let seed = first
  do {
    // A seed's last digit chooses its features, so the law must not follow from that digit.
    const name = names[Math.floor(seed * Math.SQRT2) % names.length]
    const { broken } = await tryLaw(name, seed, { drawn: 2 })
    assert.ok(!broken, `${broken}\nTo repeat this: npm run fuzz -- --only laws --law ${name} --seed ${seed}`)
    await asOneCheck(async () => {
      for (const twin of [statecharts, families, changers, compiled.statecharts]) {
        const difference = twin.differs(seed)
        assert.ok(!difference, difference && twin.told(seed, difference))
      }
    })
    seed++
  } while (performance.now() < end)
  context.diagnostic(`Seeds ${first} to ${seed - 1}`)
})
