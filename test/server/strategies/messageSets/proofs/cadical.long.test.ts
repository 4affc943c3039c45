/** Our SAT solver against CaDiCaL. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { test } from 'node:test'
import { pure } from '../../../../../server/engine/confinement/index.js'
import { Random } from '../../../../../server/engine/search/index.js'
import { checkProof } from '../../../../../server/strategies/messageSets/proofs/checker.js'
import { neg, type Proof, pos } from '../../../../../server/strategies/messageSets/proofs/proof.js'
import { SatSolver } from '../../../../../server/strategies/messageSets/proofs/solver/solver.js'
import { WorkMeter } from '../../../../../server/strategies/messageSets/proofs/work.js'
import { seedsFrom } from '../../../../seeded.js'
import { compareProofs } from './compareProofs.js'
import { drawnTables } from './drawnTables.js'
import { election } from './election.js'
import { finish, searchedProofs } from './searchedProofs.js'

const { installCadical } = await import(
  new URL('../../../../../../test/support/host/install.mjs', import.meta.url).href
)
const cadical: string = installCadical()
const exitCodes = { satisfiable: 10, unsatisfiable: 20 }

type Formula = readonly (readonly number[])[]

function isSatisfiable(formula: Formula): boolean {
  const variables = formula.flat().reduce((max, literal) => Math.max(max, (literal >> 1) + 1), 0)
  const numberOf = (literal: number) => (literal & 1 ? -1 : 1) * ((literal >> 1) + 1)
  const lines = formula.map((clause) => `${clause.map(numberOf).join(' ')} 0\n`)
  const input = `p cnf ${variables} ${formula.length}\n${lines.join('')}`
  const { status, stderr } = spawnSync(cadical, ['-q', '-n'], { input, encoding: 'utf8' })
  assert.ok(Object.values(exitCodes).includes(status!), stderr)
  return status === exitCodes.satisfiable
}

/** Without what our solver has derived. */
const formulaOf = ({ clauses }: Proof): Formula =>
  clauses.filter(({ reason }) => reason.kind !== 'derived').map(({ literals }) => literals)

test('CaDiCaL refutes the formulas of proofs', (context) => {
  const ofElections = [5, 6].flatMap((count) => [...searchedProofs(election(count) as never).task.proofs.values()])
  const drawn = seedsFrom(1, 150)
    .map(drawnTables)
    .flatMap((protocol) => pure(() => compareProofs(protocol))?.proofs ?? [])
  const formulas = [...ofElections, ...drawn].map(formulaOf).filter(({ length }) => length > 1)
  context.diagnostic(`${formulas.length} formulas`)
  assert.ok(ofElections.length === 4 && formulas.length >= 150)
  for (const formula of formulas) assert.ok(!isSatisfiable(formula))
})

// Only such hard formulas make our solver restart and forget clauses.
test('CaDiCaL agrees on random formulas that grow until they have no model', () => {
  for (const seed of seedsFrom(1, 10)) {
    const random = new Random(seed)
    const solver = new SatSolver(new WorkMeter())
    const variables = Array.from({ length: 20 * (1 + (seed % 10)) }, () => solver.addVariable())
    const formula: number[][] = []
    while (finish(solver.solve())) {
      const model = new Set(variables.map((each) => (solver.isTrue(each) ? pos(each) : neg(each))))
      for (const clause of formula) assert.ok(clause.some((literal) => model.has(literal)))
      assert.ok(isSatisfiable(formula), `seed ${seed}`)
      for (let added = 0; added < variables.length / 2; added++) {
        const clause = Array.from({ length: 3 }, () => random.below(2 * variables.length))
        formula.push(clause)
        solver.add(clause, { kind: 'given' })
      }
    }
    assert.ok(!isSatisfiable(formula), `seed ${seed}`)
    finish(checkProof({ clauses: solver.refutation() } as never, solver.meter))
  }
})
