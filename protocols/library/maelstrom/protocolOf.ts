import type { AnyStateMachine } from 'xstate'
import { oneOf, type Protocol, protocol } from '../../model/index.js'
import { maelstromNode } from '../../model/roles/programOnly.js'
import { client } from './client.js'
import { control } from './control.js'
import type { Exercise } from './exercise.js'
import { answersJudge, silenceJudge } from './judges.js'
import { lastWriteWinsStore, linearizableStore, sequentialStore, timestampOracle } from './services.js'

/** Number of distinct request sequences. The run's seed selects one. */
const loads = 100

/** A race inside a node shows only if requests overlap there. */
const clientsPerNode = 2

type Roles = { readonly [role in 'c' | 'n' | 'lin-kv' | 'seq-kv' | 'lww-kv' | 'lin-tso' | 'control']: AnyStateMachine }

/** A Maelstrom workload: `n1`, `n2`, ... are programs, and the clients `c1`, `c2`, ... send them requests. */
export type MaelstromExercise<Promised extends string> = Protocol<Roles, Promised | 'every request is answered'>

/** The protocol of an exercise, with its clients and stores. Its properties judge what the clients see. */
export const protocolOf = <const Promised extends string, Known>(
  exercise: Exercise<Promised, Known>,
): MaelstromExercise<Promised> =>
  protocol<Roles, string>({
    name: exercise.name,
    nodes: {
      c: { machine: client(exercise), count: clientsPerNode * exercise.count },
      n: { machine: maelstromNode, count: exercise.count },
      'lin-kv': { machine: linearizableStore },
      'seq-kv': { machine: sequentialStore },
      'lww-kv': { machine: lastWriteWinsStore },
      'lin-tso': { machine: timestampOracle },
      control: {
        machine: control(exercise),
        input: (_id, _peers, nodes) => oneOf(...Array.from({ length: loads }, (_, seed) => ({ nodes, seed }))),
      },
    },
    properties(kinds) {
      const { promise, consistency } = exercise
      const answers = kinds.monitor(answersJudge(exercise, !consistency))
      return {
        [promise]: consistency?.model(kinds) ?? answers,
        'every request is answered': kinds.monitor(silenceJudge),
        // A consistency model sees neither malformed answers nor errors. `drive` reports both properties as one.
        ...(consistency && { 'answers are well-formed': { ...answers, partOf: promise } }),
      }
    },
  }) as MaelstromExercise<Promised>
