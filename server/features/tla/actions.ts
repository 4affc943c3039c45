/** Generates the module's TLA+ actions, which model the network and the budgets of faults and inputs. */
import type { Budget } from '../../../protocols/model/index.js'
import { eventText } from '../../common/wording/values.js'
import { type InputCondition, type Model, slot } from '../../engine/semantics/index.js'
import { defined, setOf, stringText, tuple } from './syntax.js'
import type { Tables } from './tables.js'

/** Operators for messages in flight, by the kind of collection that holds them. `l` is one of the `losses`. */
const networks = {
  multiset: {
    empty: 'EmptyBag',
    count: 'BagCardinality(network)',
    deliverable: 'BagToSet(network)',
    without: 'network (-) SetToBag({m})',
    losses: 'BagToSet(network)',
    lost: 'network (-) SetToBag({l})',
    message: 'l',
    sent: 'net (+) messages',
    shown:
      '[m \\in {Messages[m] : m \\in BagToSet(network)} |-> CopiesIn(CHOOSE i \\in BagToSet(network) : Messages[i] = m, network)]',
  },
  set: {
    empty: '{}',
    count: 'Cardinality(network)',
    deliverable: 'network',
    // Delivery does not remove the message from the set, so it may arrive again at any time.
    without: 'network',
    losses: 'network',
    lost: 'network \\ {l}',
    message: 'l',
    sent: 'net \\cup messages',
    shown: '{Messages[m] : m \\in network}',
  },
  // A delivered message stays as a duplicate, encoded by a number above all message ids.
  marked: {
    empty: '{}',
    count: 'Cardinality(network)',
    deliverable: '{IF m > Len(Messages) THEN m - Len(Messages) ELSE m : m \\in network}',
    without: '(network \\ {m}) \\cup {m + Len(Messages)}',
    losses: 'network',
    lost: 'network \\ {l}',
    message: 'IF l > Len(Messages) THEN l - Len(Messages) ELSE l',
    sent: '(net \\ {m + Len(Messages) : m \\in messages}) \\cup messages',
    shown:
      '{IF m > Len(Messages) THEN "duplicate of " \\o Messages[m - Len(Messages)] ELSE Messages[m] : m \\in network}',
  },
  fifo: {
    empty: '[l \\in Links |-> <<>>]',
    count: 'Cardinality(UNION {{<<l, i>> : i \\in 1..Len(network[l])} : l \\in Links})',
    deliverable: '{Head(network[l]) : l \\in {l \\in Links : network[l] # <<>>}}',
    without: '[network EXCEPT ![<<From[m], To[m]>>] = Tail(@)]',
    losses: 'UNION {{<<l, i>> : i \\in 1..Len(network[l])} : l \\in Links}',
    lost: '[network EXCEPT ![l[1]] = SubSeq(@, 1, l[2] - 1) \\o SubSeq(@, l[2] + 1, Len(@))]',
    message: 'network[l[1]][l[2]]',
    sent: `IF messages = <<>> THEN net
  ELSE Sent([net EXCEPT ![<<From[Head(messages)], To[Head(messages)]>>] = Append(@, Head(messages))], Tail(messages))`,
    shown: '{[i \\in 1..Len(network[l]) |-> Messages[network[l][i]]] : l \\in Links}',
  },
} as const

/** Name of the operator for the condition of an input. */
export const operatorOf = ({ input, node }: Pick<InputCondition, 'input' | 'node'>): string =>
  `MayInput${input + 1}${node === undefined ? '' : `At${node + 1}`}`

export class Actions {
  /** Initial values of the bounded budgets, by field name in the TLA+ variable `left`. */
  readonly #left = new Map<string, number>()

  constructor(
    readonly model: Model,
    readonly tables: Tables,
  ) {}

  /** @param conditions definitions of the operators `MayInput1` and so on, for inputs with a condition */
  text(conditions: readonly string[]): string[] {
    const { model, tables } = this
    const { network, faults } = model.protocol
    const { discipline, marksArrivals } = model.mailboxes
    const forms = networks[marksArrivals ? 'marked' : discipline]
    const names: string[] = []
    const add = (name: string, ...conjuncts: string[]) => {
      names.push(name)
      return [`${name} ==`, ...conjuncts.filter(Boolean).map((each) => `  /\\ ${each}`), '']
    }
    const step = (row: string, next: string, net: string) => [
      `local' = [local EXCEPT ![n] = ${row}[${next}]]`,
      `network' = Sent(${net}, ${row}[${Number(next) + 1}])`,
    ]
    const delivery = (net: string, more: string[] = []) =>
      [
        '\\E m \\in Deliverable : \\E n \\in {To[m]} : \\E s \\in OnMessage[n][local[n]] :',
        ...['s[1] = m', 's[2] # 0', ...more, ...step('s', '2', net)].map((each) => `     /\\ ${each}`),
      ].join('\n')
    const ofNode = (table: string, next: string, more: string[] = []) =>
      [
        `\\E n \\in Nodes : \\E s \\in ${table}[n][local[n]] :`,
        ...[...more, ...step('s', next, 'network')].map((each) => `     /\\ ${each}`),
      ].join('\n')
    const conditionsOf = (input: number) => model.conditions.numbersOf(input).map((each) => model.conditions.at(each))
    const duplicable = discipline === 'set' ? undefined : network.duplication
    const { byCrash, byPartition, areAny } = model.losses
    const isLast = discipline === 'fifo' ? ' /\\ l[2] = Len(network[l[1]])' : ''
    const causes = [
      ...(byCrash ? ['IsDown(To[MessageAt(l)])', `(IsDown(From[MessageAt(l)])${isLast})`] : []),
      ...(byPartition ? ['IsCut(MessageAt(l))'] : []),
    ]
    const loss = (condition: string) => `\\E l \\in ${forms.losses} : ${condition}network' = ${forms.lost}`
    const actions = [
      ...add('Deliver', delivery('Without(m)', marksArrivals ? ['m \\in network'] : []), 'UNCHANGED <<left, cut>>'),
      ...(marksArrivals ? add('Duplicate', delivery('network', ['~(m \\in network)']), 'UNCHANGED <<left, cut>>') : []),
      ...(isPossible(duplicable)
        ? add('Duplicate', this.#may('duplications', duplicable), delivery('network'), 'UNCHANGED cut')
        : []),
      ...(isPossible(network.loss)
        ? add(
            'Lose',
            this.#may('losses', network.loss),
            loss(areAny ? '~FaultLoses(l) /\\ ' : ''),
            'UNCHANGED <<local, cut>>',
          )
        : []),
      ...(areAny ? add('LoseToFault', loss('FaultLoses(l) /\\ '), 'UNCHANGED <<local, left, cut>>') : []),
      ...add('Timer', ofNode('OnTimer', '1'), 'UNCHANGED <<left, cut>>'),
      ...model.inputs.flatMap(({ event, budget, declared }, input) => [
        `\\* ${stringText(eventText(event)).slice(1, -1)}`,
        ...add(
          `Input${input + 1}`,
          this.#may(`input${budget - slot.inputs + 1}`, declared),
          conditionsOf(input).find(({ node }) => node === undefined) ? operatorOf({ input, node: undefined }) : '',
          ofNode('OnInput', '2', [
            `s[1] = ${input + 1}`,
            ...conditionsOf(input).flatMap((each) =>
              each.node === undefined ? [] : `(n # ${each.node + 1} \\/ ${operatorOf(each)})`,
            ),
          ]),
          'UNCHANGED cut',
        ),
      ]),
      ...(faults.crash?.max
        ? [
            ...add(
              'Crash',
              this.#may('crashes', faults.crash),
              "\\E n \\in Nodes : \\E next \\in OnCrash[n][local[n]] : local' = [local EXCEPT ![n] = next]",
              'UNCHANGED <<network, cut>>',
            ),
            ...add('Restart', ofNode('OnRestart', '1'), 'UNCHANGED <<left, cut>>'),
          ]
        : []),
      ...(model.partitions.length > 0 && faults.partition
        ? [
            ...add(
              'Part',
              'cut = 0',
              this.#may('partitions', faults.partition),
              "cut' \\in 1..Len(Blocked)",
              'UNCHANGED <<local, network>>',
            ),
            ...add('Heal', 'cut # 0', "cut' = 0", 'UNCHANGED <<local, network, left>>'),
          ]
        : []),
    ]
    const progress = names.filter((name) => !['Duplicate', 'Lose', 'LoseToFault', 'Crash', 'Part'].includes(name))
    const blocked = model.partitions.map(({ links }) => setOf(links.map(([from, to]) => tuple([from + 1, to + 1]))))
    const shown = `[nodes |-> [n \\in Nodes |-> NodeNames[n] \\o ": " \\o States[n][local[n]]], network |-> ${forms.shown}, left |-> left, cut |-> cut]`
    return [
      '\\* local: the local state of each node. network: the messages in flight. left: how often faults and inputs may',
      '\\* still happen. cut: the partition in force, or 0.',
      'VARIABLES local, network, left, cut',
      '',
      ...(discipline === 'fifo' ? [defined('Links', setOf(tables.links)), 'RECURSIVE Sent(_, _)'] : []),
      defined('Sent(net, messages)', forms.sent),
      defined('Without(m)', forms.without),
      defined('Blocked', tuple(blocked), 'By partition: the links that it cuts, as pairs of nodes.'),
      defined('IsCut(m)', 'cut # 0 /\\ <<From[m], To[m]>> \\in Blocked[cut]'),
      defined('IsDown(n)', '~IsUp[n][local[n]]'),
      defined('Deliverable', `{m \\in ${forms.deliverable} : ~IsDown(To[m]) /\\ ~IsCut(m)}`),
      ...(areAny
        ? [
            defined('MessageAt(l)', forms.message),
            defined(
              'FaultLoses(l)',
              causes.join(' \\/ '),
              'May a crash or a partition lose it? That spends no budget.',
            ),
          ]
        : []),
      '',
      defined('Answers', `<<${forms.count} + 1>> \\o local`, 'Answers to the questions in the rows of a predicate.'),
      'RECURSIVE Decide(_, _, _)',
      defined(
        'Decide(rows, row, answers)',
        `CASE row = 0 -> TRUE
    [] row = -1 -> FALSE
    [] row > 0 -> Decide(rows, rows[row][2][answers[rows[row][1] + 1]], answers)`,
      ),
      '',
      defined(
        'Init',
        [
          `\n  /\\ \\E start \\in ${setOf(this.#initial())} :`,
          '     /\\ local = start[1]',
          `     /\\ network = Sent(${forms.empty}, start[2])`,
          `  /\\ left = [${['faults |-> 0', ...[...this.#left].map(([name, max]) => `${name} |-> ${max}`)].join(', ')}]`,
          '  /\\ cut = 0',
        ].join('\n'),
      ),
      '',
      ...conditions.flatMap((each) => [each, '']),
      ...actions,
      defined('Step', names.join(' \\/ ')),
      defined('Progress', progress.join(' \\/ '), 'Steps that nodes wait for.'),
      '',
      defined(
        'TablesAreComplete',
        '\\A m \\in Deliverable : \\E s \\in OnMessage[To[m]][local[To[m]]] : s[1] = m',
        'Do the tables have a step for every message that can arrive?',
      ),
      '',
      defined('Shown', shown, 'A state as TLC shows it.'),
      '',
    ]
  }

  /** Conjuncts that spend a budget. */
  #may(name: string, budget: Budget | { readonly max: number | 'unbounded' } | undefined): string {
    const max = typeof budget === 'object' ? budget.max : (budget ?? 0)
    if (max === 'unbounded' || max === Number.POSITIVE_INFINITY) return 'UNCHANGED left'
    this.#left.set(name, max)
    return `left.${name} > 0 /\\ left' = [left EXCEPT !.${name} = @ - 1]`
  }

  #initial(): string[] {
    const { tables } = this
    return tables.found.initial.map(({ locals, sent }) =>
      tuple([tuple(locals.map((local) => tables.localIndex(local))), tables.sentText(sent)]),
    )
  }
}

const isPossible = (budget: Budget | undefined): boolean =>
  budget === 'unbounded' || (budget !== undefined && budget.max > 0)
