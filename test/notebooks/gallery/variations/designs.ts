/** The designs of the lessons, and what one lost message, one duplicate and two more nodes do to each. */
import { known, point, type Row, right, wrong } from './row.js'

/** By notebook. */
export const designs: Readonly<Record<string, readonly Row[]>> = {
  'atomic-commit': [
    right('twoPhase', 'bank', ['holds', 'holds', 'limit']),
    wrong('hasty', 'bank', 'all or none'),
    wrong('halfway', 'bank', 'all or none', { needsHunt: true }),
    wrong('burnt.with({ nodes: { bank: { machine: givingUp } } })', 'bank', 'all or none'),
    wrong('burnt.with({ nodes: { bank: { machine: goingAhead } } })', 'bank', 'all or none'),
  ],
  'cascading-failure': [
    right('jitter', 'client', ['limit', 'limit', 'limit'], { only: ['all get in'] }),
    wrong('atOnce', 'client', 'no work is in vain'),
    wrong('backoff', 'client', 'nobody calls a third time'),
  ],
  'changing-members': [
    right('growing(3, 4)', { larger: 'growing(5, 6)' }, ['holds', 'holds', 'holds'], { only: ['election safety'] }),
    wrong('growing(3, 5)', { larger: 'growing(5, 7)' }, 'election safety', { needsHunt: true }),
  ],
  checkout: [
    right('safe', 'checkout', ['declared', 'declared', 'limit'], {
      only: ['no order is charged twice', 'what is paid is charged', 'all can pay'],
    }),
    wrong('shop', 'checkout', 'no order is charged twice'),
    wrong('shop.with({ nodes: { checkout: { machine: freshKeys } } })', 'checkout', 'no order is charged twice'),
    wrong('safe.with({ nodes: { checkout: { machine: hasty } } })', 'checkout', 'what is declined is not charged'),
  ],
  'clock-synchronisation': [
    right('cristian', 'client', ['limit', 'limit', 'limit'], { only: ['half of the round trip'], states: 500 }),
    wrong('cristian', 'client', 'a quarter of it'),
  ],
  clocks: [
    right(
      'patient(2).with({ nodes: { server: { machine: counting } } })',
      'server',
      [known('Lamport assumes that every message arrives', ['the correction stands']), 'holds', 'limit'],
      { only: ['the correction stands'] },
    ),
    right('vectors', 'teller', ['holds', 'holds', 'limit'], {
      only: ['a cause has a smaller number', 'a smaller vector is a cause, and only that'],
    }),
    wrong('shop(30)', 'server', 'the correction stands', { needsHunt: true }),
  ],
  'dns-plans': [
    right("dns('Strict', strict)", 'enactor', ['holds', 'limit', 'limit']),
    wrong("dns('Plain', name)", 'enactor', 'the name has an address'),
    wrong("dns('Careful', careful)", 'enactor', 'the name has an address'),
  ],
  'elastic-tier': [
    right('drained.with({ nodes: { customer: { count: 1 } } })', 'customer', [
      point('draining replaces no retry', ['who asks is answered']),
      'limit',
      'limit',
    ]),
    right("scaled('Wide', 3, 1, 2)", 'instance', ['holds', 'holds', 'limit']),
    wrong('tier', 'customer', 'who asks is answered'),
  ],
  'failure-detector': [
    right(
      'punctual.with({ delays: { patience: 80 } })',
      { larger: 'punctual.with({ nodes: { worker: { count: 2 }, monitor: { count: 2 } } })' },
      ['holds', 'holds', 'holds'],
    ),
    wrong(
      'detector',
      { larger: 'detector.with({ nodes: { worker: { count: 2 }, monitor: { count: 2 } } })' },
      'accurate',
    ),
  ],
  flp: [
    right('punctual', { fixed: 'two votes are its majority' }, ['limit', 'limit', 'fixed size'], {
      only: ['agreement', 'validity', 'somebody decides'],
    }),
    wrong('thorough.with({ faults: crash })', { fixed: 'two votes are its majority' }, 'somebody decides'),
  ],
  'follower-reads': [
    right("visits('Pinned', ['server2', 'server2'])", 'server', ['limit', 'limit', 'limit'], {
      only: ['reads never get older'],
    }),
    right("withFollowers('Careful', 2, careful)", 'follower', ['limit', 'limit', 'limit']),
    wrong("visits('Moved', ['server1', 'server2'])", 'server', 'reads never get older'),
    wrong("withFollowers('Careless', 2)", 'follower', 'as one server'),
  ],
  'grading-service': [
    right(
      'durable',
      'grader',
      [known('a grader does not repeat its grade', ['what is accepted is graded']), 'limit', 'limit'],
      { only: ['what is accepted is graded'], states: 20_000 },
    ),
    right('wellChecked.with(hanging)', 'instance', ['holds', 'holds', 'limit'], {
      only: ['a broken instance gets no work'],
    }),
    wrong('service.with(hanging)', 'instance', 'a broken instance gets no work'),
    wrong('durable.with({ nodes: { queue: { machine: simpler } } })', 'grader', 'what is accepted is graded'),
  ],
  'half-connected': [
    right(
      'stable',
      {
        larger: `stable.with({
        nodes: { server: { count: 7, input: startWith([...halfConnected, '1-6', '2-6', '3-6', '1-7']) } },
      })`,
      },
      ['limit', 'holds', 'holds'],
    ),
    right('healed', { fixed: 'one link between two centres' }, ['limit', 'declared', 'fixed size']),
    wrong(
      "neighbours('One way', 'one-way', hearsIt)",
      { fixed: 'one link between two centres' },
      'they agree in the end',
    ),
  ],
  'leases-and-clocks': [
    right(
      'lease.with({ timing: synchronous({ delta: 10 }) })',
      { fixed: 'two clients take turns' },
      ['holds', 'holds', 'fixed size'],
      { only: ['one acts at a time'] },
    ),
    right('safe', 'worker', ['holds', 'limit', 'limit'], { only: ['no change is lost'] }),
    wrong('lease', { fixed: 'two clients take turns' }, 'one acts at a time'),
    wrong('work', 'worker', 'no change is lost'),
    wrong('work.with({ nodes: { file: { machine: fenced } } })', 'worker', 'no change is lost'),
  ],
  'local-queues': [
    right('shop', { larger: 'shop.with({ nodes: { customer: { count: 5 }, queue: { machine: places(4) } } })' }, [
      known('calls between threads are not lost', [
        'it moves',
        'who is accepted gets a ticket',
        'who orders gets a ticket',
      ]),
      'limit',
      'limit',
    ]),
    wrong('blocking', 'customer', 'it moves'),
  ],
  'lock-service': [
    right('cut', 'replica', ['limit', 'limit', 'limit']),
    right('calm', 'replica', ['holds', 'holds', 'holds']),
    wrong('three', 'replica', 'one master at a time', { needsHunt: true }),
  ],
  'lock-sessions': [
    right('orders.with(exact)', 'server', ['limit', 'limit', 'limit']),
    wrong('orders.with({ delays: { listening: 0 } })', 'server', 'one server at a time'),
  ],
  'map-reduce': [
    right('mapReduce', 'worker', ['holds', 'holds', 'holds'], { states: 100_000 }),
    wrong('skipsACount', 'worker', 'the total is right'),
    wrong('addsResults', 'worker', 'the total is right'),
    wrong('sameWorker', 'worker', 'the job ends'),
    wrong('doneIsDone', 'worker', 'the job ends'),
  ],
  'map-reduce-advanced': [
    right('timely.with({ faults: { crash: { max: 0 } } })', 'worker', ['holds', 'holds', 'holds'], {
      only: ['the count is right', 'committed once', 'done is committed', 'the job ends'],
    }),
    right('resumed', 'worker', ['limit', 'limit', 'limit'], {
      only: ['the count is right', 'committed once', 'done is committed', 'the job ends'],
    }),
    wrong('hasty', 'worker', 'the count is right'),
    wrong('trusting', 'worker', 'the job ends'),
    wrong('appending', 'worker', 'the count is right', { needsHunt: true }),
  ],
  partitioning: [
    right("cluster('Ring', byRing, 2, 3, few)", { larger: "cluster('Ring', byRing, 4, 5, few)" }, [
      'holds',
      'holds',
      'limit',
    ]),
    right("cluster('Ranges', byRange, 3, 2, few)", { larger: "cluster('Ranges', byRange, 5, 4, few)" }, [
      'holds',
      'holds',
      'holds',
    ]),
    wrong(
      "cluster('Remainder', byRemainder, 2, 3, few)",
      { larger: "cluster('Remainder', byRemainder, 4, 5, few)" },
      'servers that stay exchange nothing',
    ),
  ],
  partitions: [
    right("cautious.with({ fairness: { heals: 'weak' } })", { fixed: 'two centres with a caller each' }, [
      point('who asks across a cut waits', ['the owner is answered', 'the cash machine is answered']),
      'holds',
      'fixed size',
    ]),
    wrong('bank', { fixed: 'two centres with a caller each' }, 'blocked is blocked'),
    wrong('hasty', { fixed: 'two centres with a caller each' }, 'blocked is blocked'),
  ],
  paxos: [
    right('paxos', 'acceptor', ['declared', 'declared', 'limit'], {
      only: ['agreement', 'validity', 'decided is chosen'],
    }),
    right("contest('Alone', 1, 3)", 'acceptor', ['holds', 'limit', 'limit']),
    wrong('plain.with({ nodes: { proposer: { machine: stubborn } } })', 'acceptor', 'agreement', { needsHunt: true }),
  ],
  'primary-backup': [
    right('boxOffice', 'buyer', [known('a buyer retries only once', ['somebody gets the seat']), 'holds', 'limit'], {
      states: 6000,
    }),
    wrong('ticketFirst', 'buyer', 'at most one ticket'),
    wrong('unfenced', 'buyer', 'at most one ticket'),
    wrong('strict', 'buyer', 'the owner is not refused'),
  ],
  'primary-backup-advanced': [
    right('calm', 'server', ['limit', 'limit', 'limit']),
    wrong('followerReads', 'server', 'as one server'),
    wrong('splitBrain', 'client', 'as one server'),
    wrong('forgetful.with({ faults: { crash: { max: 0 } } })', 'client', 'as one server', { needsHunt: true }),
  ],
  'quorum-store': [
    right(
      'atomic',
      {
        larger: `atomic.with({
        nodes: { replica: { count: 5 },
        bank: { input: ask(3, 3) },
        shop: { input: ask(3, 3) } },
      })`,
      },
      ['limit', 'limit', 'limit'],
      { only: ['like one entry', 'everybody is answered'] },
    ),
    right('weak', 'replica', ['declared', 'limit', 'limit']),
    wrong('store(1, 1)', 'replica', 'like one entry'),
  ],
  raft: [wrong('design', 'server', 'election safety', { needsHunt: true })],
  'raft-advanced': [
    right('fourTerms', 'server', ['declared', 'limit', 'limit'], { states: 1000 }),
    right("timed('Timed', 40)", 'server', ['holds', 'holds', 'limit'], { only: ['one server leads forever'] }),
  ],
  'raft-log': [
    right('raft', 'server', ['declared', 'limit', 'limit'], { states: 1000 }),
    wrong('noMajority', 'server', 'leader completeness', { needsHunt: true }),
  ],
  'raft-service': [right('tickets', 'client', ['declared', 'limit', 'limit'], { states: 1000 })],
  'remote-calls': [
    right('durable', 'client', ['declared', 'declared', 'limit']),
    right('remembers(100)', { fixed: 'it remembers one call' }, ['declared', 'holds', 'fixed size']),
    right('numbered(1)', 'client', ['declared', 'declared', 'limit']),
    wrong('again', 'client', 'nobody pays twice'),
    wrong('restarted', 'client', 'nobody pays twice'),
    wrong('moneyFirst', 'client', 'nobody pays twice'),
    wrong('numbered(2)', 'client', 'who is told has paid'),
  ],
  'retry-storm': [
    right('withBudget(4)', { fixed: 'one node stands for all users' }, ['limit', 'limit', 'fixed size']),
    wrong('shop', { fixed: 'one node stands for all users' }, 'it recovers'),
  ],
  'ring-election': [
    right('ring(3)', { larger: 'ring(5)' }, [
      known('Chang and Roberts assume reliable links', ['it ends']),
      'holds',
      'limit',
    ]),
    right('bullies', 'member', [
      known('a bully takes silence for a crash', ['one leader', 'the right one']),
      'limit',
      'limit',
    ]),
    wrong(
      'polite',
      { larger: 'ring(5).with({ nodes: { member: { machine: polite.nodes.member.machine } } })' },
      'one leader',
      { needsHunt: true },
    ),
  ],
  'round-robin-sum': [
    right('sum.with({ faults: { crash: { max: 0 } } })', 'worker', ['limit', 'limit', 'holds']),
    wrong('forgetful', 'worker', 'the sum is right'),
    wrong('trusting', 'worker', 'the sum is found'),
    wrong('stubborn', 'worker', 'the sum is found'),
    wrong('byWorker', 'worker', 'the sum is right'),
  ],
  'scalable-service': [
    right('sharded', 'server', ['holds', 'limit', 'holds']),
    wrong('inMemory', 'server', 'the cart is right'),
    wrong('sticky.with(crash)', 'server', 'the cart is right'),
  ],
  'streaming-queries': [
    right('staged', { fixed: 'one worker for each operator' }, [
      known('a stream relies on TCP', ['the sequential result', 'one retry is enough', 'the query ends']),
      known('a stream relies on TCP', ['the sequential result']),
      'fixed size',
    ]),
    wrong(
      'streaming.with({ nodes: { sum: { machine: carefree } } })',
      { fixed: 'one worker for each operator' },
      'the sequential result',
    ),
  ],
  tablets: [
    right('table', 'server', ['limit', 'limit', 'limit'], { only: ['no key has two servers'] }),
    right('routing', 'server', ['limit', 'limit', 'limit']),
    wrong('table.with({ nodes: { server: { machine: stubborn } } })', 'server', 'no key has two servers'),
  ],
  'token-refresh': [
    right("session('Right', locking, tolerant)", 'tab', ['holds', 'no duplicates', 'holds']),
    wrong("session('Naive', naive)", 'tab', 'still signed in'),
  ],
  traitors: [
    right(
      "army(4, 'lieutenant2')",
      'lieutenant',
      [known('a lost word counts as a second traitor', ['validity']), 'limit', 'limit'],
      { only: ['validity'], states: 20_000 },
    ),
    right('payments', { fixed: 'one customer, and one courier' }, ['holds', 'holds', 'fixed size']),
    wrong("army(3, 'lieutenant2')", 'lieutenant', 'validity', { larger: point('five generals are enough', 'limit') }),
    wrong("army(3, 'commander1').with({ nodes: { lieutenant: { machine: obedient } } })", 'lieutenant', 'agreement', {
      needsHunt: true,
    }),
    wrong(
      "banking('Replay', signAll, credulous)",
      { fixed: 'one customer, and one courier' },
      'no more is paid than signed',
    ),
  ],
  transactions: [
    right(
      "bank('Locks', locks)",
      'client',
      [
        known('a session relies on TCP', ['all transactions end']),
        known('a session relies on TCP', ['no overdraft', 'all transactions end']),
        'holds',
      ],
      { only: ['no overdraft', 'all transactions end'], states: 20_000 },
    ),
    wrong("bank('Read committed', readCommitted, ['transfer'])", 'client', 'serializable'),
  ],
  'two-balancers': [
    right('twoBalancers', 'mapper', [
      point('nobody reassigns a lost part', ['it is a job', 'every job is answered']),
      'limit',
      'holds',
    ]),
    wrong('scattered', 'reducer', 'every job is answered'),
  ],
  'two-generals': [wrong('takingTurns(3)', { fixed: 'there are two generals' }, 'the commander is never alone')],
  'two-generals-advanced': [wrong('twoMessengers', { fixed: 'there are two generals' }, 'nobody attacks alone')],
  'version-conflicts': [
    right('cart', 'replica', [point('the last copy must arrive', ['the carts converge']), 'declared', 'limit']),
    wrong("shop('Last', lastWriteWins)", 'replica', 'no item is lost'),
    right('single', 'cluster', [point('the last copy must arrive', ['the clusters converge']), 'holds', 'holds'], {
      states: 15_000,
    }),
    wrong('nearest', 'cluster', 'a confirmed item stays'),
  ],
  'webhook-outbox': [
    right('outbox', 'api', ['limit', 'no duplicates', 'limit'], { states: 2000 }),
    wrong("shop('Direct', direct)", 'api', 'paid orders ship'),
  ],
  'your-program': [
    right('finishing', 'client', [
      known('it mirrors a program without request ids', ['the client finishes']),
      known('it mirrors a program without request ids', ['like one map']),
      'limit',
    ]),
    wrong('forgetful', 'client', 'like one map'),
  ],
}
