/** A few machines of each kind that twin.slow.test.ts tries, with other seeds. */
import { range } from 'es-toolkit'
import { test } from '../../effort.js'
import { changers, families, statecharts } from './seeds.js'

const seeds = (count: number): number[] => range(10_001, 10_001 + count)

test('a sample of statecharts does here what it does in XState', () => statecharts.assertAlike(seeds(24)))

test('a sample of machines with actors does here what it does in XState', () => families.assertAlike(seeds(6)))

test('a sample of machines that change their context in place does here what it does in XState', () =>
  changers.assertAlike(seeds(8)))
