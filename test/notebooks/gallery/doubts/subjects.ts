/** The protocols that are doubted. Each survivor costs a check, so large ones are doubted in a smaller instance. */

/** The names to import, an expression with them, and the limit on the states of each changed protocol. */
type Subject = readonly [names: string, protocol: string, states?: number]

/** By notebook. `parts` is the page of the manual. */
export const subjects: Readonly<Record<string, readonly Subject[]>> = {
  // Survivors: the timeout makes up for a missing `no`. Either of the entries `asked` and `abort` is enough to keep a
  // restarted coordinator from undoing an abort. The decision is sent twice, so either broadcast can be left out.
  'atomic-commit': [
    ['crashing', "crashing.with({ faults: { crash: { max: 1 } }, fairness: { restarts: 'weak' } })", 20_000],
  ],
  // `jitter` asks only that all get in, not that late answers are rejected, pauses grow or the queue is bounded. Its
  // server is never stalled or pinged. Mutants that never call, queue, answer or dequeue exceed the limit on states. In
  // `tier` nobody crashes or runs out of memory, so health checks and shedding are not needed, and servers also stay up
  // if no call reaches them. A server that works without calls has infinitely many states.
  'cascading-failure': [
    ['jitter', 'jitter', 3000],
    ['tier', 'tier'],
  ],
  // Survivors: this is one election without an `append`, a command or a crash. It does not test replication,
  // `mayReconfigure`, the disk, timers or the comparison of terms and logs, and no property needs a winner. A candidate
  // that does not raise its term never reaches the bound, so that mutant is undecided. Heartbeats are left out, because
  // each survivor would need a search for any number of them.
  'changing-members': [
    [
      'growing',
      `growing(3, 4).with({
        name: 'From 3 to 4 servers',
        within: ({ server, messages }) =>
          messages.every(({ message }) => message.type !== 'append') &&
          server.every(
            (node, index) => node.context.term <= 1 && (index === 0 || index === 3 || !node.matches('candidate')),
          ),
      })`,
    ],
  ],
  // No property limits the attempts, or asks that each is answered. A checkout that retries forever has infinitely many
  // states. The bank's test for a null key is redundant, since it stores no such key.
  checkout: [['safe', 'safe']],
  // Only Berkeley sends `adjust`, and it is only simulated.
  'clock-synchronisation': [['cristian', 'cristian']],
  // A message is quicker than the 20 ms before a correction, so changes arrive in order. `lamport` needs either that
  // wait or the comparison of stamps, but not both. The filter in `stampOf` drops an empty name, which no event has.
  clocks: [
    ['lamport', 'lamport'],
    ['vectors', 'vectors'],
  ],
  // With the conditional write, `hasNewer` only avoids a request. No property asks that old plans are deleted. Each
  // plan is enacted once, so applying an equal number changes nothing. No message is lost, so no request needs to be
  // repeated, and an old refusal only ends a plan that would be refused too.
  'dns-plans': [['dns, strict', "dns('Three plans', strict, [1, 2, 3])", 60_000]],
  // No instance fails or restarts here, and the balancer always has a target, so mutants of heartbeats, expiry, taking
  // turns and `forget` survive. No property forbids a second answer. An instance that never dequeues exceeds the limit.
  'elastic-tier': [['drained', 'drained.with({ nodes: { customer: { count: 1 } } })', 4000]],
  // The synchronous monitor never errs, so it never takes a suspicion back. `isDoubtful` is always true here, and a
  // repeated heartbeat does no harm.
  'failure-detector': [['detector', 'detector.with({ timing: kit.synchronous({ delta: 10 }) })']],
  // Survivors: in `thorough`, all hear every vote and decide in the first round, so late votes, empty proposals and
  // later rounds are not tested. `coin` need not terminate, so no server has to announce its decision. A server that
  // decides already has that value, sorting already puts `null` last, and emptying the lists only saves states. Mutants
  // that miscount late or early votes reach the limit on states. Without `heardEnough`, one step tosses coins forever.
  flp: [
    ['thorough', 'thorough'],
    ['coin', 'coin', 15_000],
  ],
  // These servers never take the synchronous path, and a backup that ignores the one write still has monotonic reads.
  // `all can finish` needs only one good run, so any one request or answer of the writer can be left out.
  'follower-reads': [['visits', "visits('Always the backup', ['server2', 'server2'])", 12_000]],
  // The grader and the dashboard ask again, which makes up for a missing answer. No property looks at the cleanup.
  'grading-service': [
    [
      'durable',
      "durable.with({ name: durable.name, properties: () => { const { 'nothing is graded twice': _, ...kept } = durable.properties; return kept } })",
      5000,
    ],
  ],
  // Survivors: in `stable`, server 1 wins unopposed and all logs stay equal, so terms, log comparisons, replication and
  // later elections are not tested. Mutants of the election, heartbeats and quorum check may reach the limit on states.
  // In `healed`, the next heartbeat makes up for one that is not sent or not noted.
  'half-connected': [
    ['stable', 'stable'],
    ['healed', 'healed', 4000],
  ],
  // Workers always read first, which makes `noteWriter` redundant. They never renew, and no property here asks that a
  // refused worker tries again. The next lease overwrites the owner that `takeBack` clears. Without a duplicate,
  // `isCurrent` is always true.
  'leases-and-clocks': [
    ['lease', 'lease.with({ timing: kit.synchronous({ delta: 10, drift: 0.2, tick: 2 }) })'],
    ['safe', 'safe'],
  ],
  // Two slots are enough for three customers, so only the notebook's wrong variants test `hasRoom` and refusals.
  'local-queues': [['shop', 'shop', 6000]],
  // Neither check has a late vote or a crash, so round numbers and the disk do not matter. The first has no rival, and
  // the second does not ask that a renewal succeeds. Neither asks that a promise ends, that the first request gets a
  // vote, or that a free replica cancels its timers. Three replicas cannot tie. Both checks miss a real mistake: a
  // master that counts the votes of its last renewal again. Both skip the pre-vote.
  'lock-service': [
    ['calm', 'calm'],
    [
      'exact, rounds, three',
      "three.with({ ...exact, name: 'Lost messages', network: { loss: 'unbounded' }, within: rounds(2) })",
      6000,
    ],
  ],
  // No session ends, no answer is late, no server crashes and the client asks nothing. So the countdown, the rounds,
  // the guards on `alive` and `where` go untested. A server's second request makes up for a missing first one, and
  // `note` overwrites the owner that `forget` clears.
  'lock-sessions': [['exact, orders', 'orders.with(exact)', 6000]],
  // Only the shuffle, below, tests fetching, the partitioning of words and a second reduce task. No subject needs
  // `isMine`, which drops a late answer for another part. No property limits retries, backup tasks or fetches, or reads
  // the gauge or a worker's cleanup. The next timeout makes up for a missing `noteFailed`, `released` or `handOut`.
  // Counting a text again does no harm, and no count arrives after `fetchTimeout`. If both workers crash, the job cannot
  // end.
  'map-reduce': [['mapReduce', 'mapReduce', 5000]],
  // A later `handOut` makes up for a missing one. Mutants that repeat work reach the limit on states.
  // If both workers of the shuffle crash, the job cannot end.
  'map-reduce-advanced': [
    ['timely', 'timely.with({ timing: kit.synchronous({ delta: 0 }) })', 5000],
    ['resumed', 'resumed', 6000],
    [
      'exchange, shuffle',
      "shuffle.with({ name: 'The shuffle', timing: kit.synchronous({ delta: 0 }), properties: () => ({ ...shuffle.properties, ...exchange.properties }) })",
      15_000,
    ],
  ],
  // The list and the keys are sent twice, and no message is lost here, so either time can be left out.
  partitioning: [['byRing, cluster, few', "cluster('Ring', byRing, 2, 3, few)"]],
  // Survivors: this bank uses only some branches of the centre. Centre 2 always asks, so it does not need the news that
  // centre 1 sends unasked. The block is pending from the start, so answering `blocked` too readily is linearizable.
  partitions: [['cautious', "cautious.with({ fairness: { heals: 'weak' } })"]],
  parts: [
    ['store', 'store', 20_000],
    ['log', 'log'],
    ['rush', 'rush', 20_000],
    ['service', 'service'],
    ['forwarding', 'forwarding'],
    ['watching', 'watching'],
    ['leadership', 'leadership.with({ timing: kit.synchronous({ delta: 0 }) })', 20_000],
    ['twoWriters', 'twoWriters', 40_000],
    ['printing', 'printing', 5000],
    ['tier', "tier('Auto scaler', 1, 2)"],
    ['tier', "tier('One larger server is enough', 2, 4)"],
  ],
  // Survivors: with one acceptor, one answer is a majority. So collecting answers (`isCurrent`, `isNewer`, `reset`,
  // clearing `best`), the durable ballot and the promise implied by `accept` are not tested. Refusals serve only
  // progress. A promise that a mutant fails to count is counted when the request is repeated. The filter in `store`
  // only keeps duplicates out of the history.
  paxos: [
    ['threeBallots', 'threeBallots.with({ nodes: { acceptor: { count: 1 } }, faults: { crash: { max: 1 } } })', 5000],
  ],
  // With one backup, the primary need not count or match answers. Retries go to the backup, so the primary never sees a
  // write twice. Some branches serve only the wrong variants. The next request overwrites what `forgetNext` clears.
  // There are no heartbeats and no duplicates here, and a mutant that sends them does no harm. In `boxOffice`, no
  // property asks that the loser is told, and only a duplicate `buy` needs the primary's `isTaken`.
  'primary-backup': [
    ['boxOffice', 'boxOffice'],
    ['failover', 'failover'],
  ],
  // On a calm day the backup never takes over and nobody retries. Its properties also hold if nothing is written,
  // and none reads the client's answers: `failover` tests those.
  'primary-backup-advanced': [['calm', 'calm.with({ nodes: { client: { count: 1 } } })']],
  // With two replicas a quorum is all of them, so neither the round numbers nor the wait for the write-back matter.
  // Without a duplicate, no answer is counted twice.
  // `writesBack` is always true, which makes `forget` redundant. With one write, equal stamps mean equal values.
  'quorum-store': [['atomic', 'atomic.with({ nodes: { replica: { count: 2 } } })']],
  // Election safety needs no winner, so mutants that only prevent one survive or exceed the limit. A server that has not
  // voted in its term has learnt the term from its leader, so its vote elects nobody else. `>=` differs only for an even
  // number of servers, stepping down is always safe, and `beginTerm` resets the votes anyway. `answer` grants only
  // the recorded vote, and a `Vote` carries its term, so granting an old request repeats a vote at most.
  raft: [['leaderElection', 'leaderElection', 100_000]],
  // Many survivors are real bugs that need a larger instance:
  // - two commands or more terms: the terms in `acceptsEntries`, `isUpToDate` and `canCommit`, the guards of an
  //   `AppendResult`, and keeping entries that do not conflict;
  // - a crash: the keys on disk; an even number of servers: `>` in `isMajority`.
  // Others serve only progress (timers, refusals, `handleAgain`, `nextIndex`, a candidate's new term), leave `apply` to
  // the other `always`, or clear what is set again before use.
  // Mutants that withhold votes or entries reach the limit on states.
  'raft-log': [['fewerCandidates', "fewerCandidates.with({ name: 'Raft with fewer candidates' })", 3000]],
  // Survivors: `conflicting` has one candidate and one term, so it hardly tests elections. It kills mutants of
  // `success`, `fits` and `next`. The notebook's other checks kill more: `stormy` a `term` or `log` that is not on
  // disk, `fourTerms` mutants of `ownTermIsStored` and `isUpToDate`, `lateAnswer` those that accept an old `append` or
  // answer, and `leftBehind` an `append` without `adoptTerm`.
  'raft-advanced': [['conflicting', 'conflicting', 20_000]],
  // Without reads, snapshots and restarts, whose mutants therefore survive.
  // One addition cannot show a lost entry, so a follower that stores nothing survives, as does a leader without its
  // no-op. If one call of `replicate` is removed, another sends the same log. Most mutants that compare terms survive
  // or reach the limit on states. The client never gives up, and has no earlier call whose answer could mislead it.
  'raft-service': [['tickets', 'tickets.with({ nodes: { server: { count: 2 } } })']],
  // A client that retries forever needs neither its count of tries nor the answer to its first call.
  'remote-calls': [['durable', 'durable']],
  // Users who never retry recover, too. With the budget, recovery needs no limit on attempts or on the queue. No
  // property notices a late answer that counts as served. The database is never pinged. Of the three mutants that
  // disable the budget, one exceeds the limit on states; the notebook's first check shows its storm.
  'retry-storm': [['withBudget', 'withBudget(4)', 8000]],
  // Survivors: `isOwn` comes first, so `isStronger` never sees an equal number. A bully learns of its leader both from
  // the announcement and from the answer to a challenge. No follower is challenged, and `beginsAgain` is always true.
  'ring-election': [
    ['ring', 'ring(3)'],
    ['bullies', 'bullies', 3000],
  ],
  // No property limits the work. The two mutants that weaken `mayTryAgain` deal forever, and exceed the limit.
  'round-robin-sum': [['sum', 'sum', 20_000]],
  // `isOwner` matters only with replicas, which this subject does not have. No answer is late or duplicated.
  'scalable-service': [['sharded', 'sharded']],
  // In both plans `sum1` starts over only after its own crash, so `reset` is not needed. A row of 0 changes no total,
  // only `sum1` needs its `total`, and `end` reports a broken stream even if rows do not. Only the second plan tests
  // that `open` is passed on and that old rows are ignored. Only the first refutes a coordinator without `store`.
  'streaming-queries': [
    ['staged', 'staged'],
    [
      'staged',
      "staged.with({ name: 'Two stages', nodes: { coordinator: { input: () => ({ stages: [['filter1', 'price1'], ['sum1']], stored: [1, -1, 2] }) } } })",
      3000,
    ],
  ],
  // Mutants that never change the map hand over forever, and reach the limit on states.
  // Without a crash or a client, the disks, `get` and `lookUp` go untested. No key lies on the boundary of a tablet.
  tablets: [['table', 'table.with({ timing: kit.synchronous({ delta: 0 }) })', 10_000]],
  // With a single expiry the tolerant server needs no lock, and sees no token older than the previous one.
  'token-refresh': [['retrying', 'retrying', 6000]],
  // Survivors: lieutenants who always attack satisfy both armies, since one asks only for agreement and the other is
  // ordered to attack. Loyal generals speak once, a liar who changes his word still has one vote, and three votes
  // cannot tie. Mutants of the guards in `listening` reach the limit on states.
  traitors: [
    ['army, signed', "signed(army(3, 'commander1'))", 4000],
    ['army', "army(4, 'lieutenant2')", 20_000],
    ['payments', 'payments', 20_000],
  ],
  // Both transactions read both accounts, so a lock on the whole database passes. No total is exactly 60, and `!waits`
  // matters only to the variant that waits. A client that may read an account twice exceeds the limit on states.
  transactions: [['bank, locks', "bank('Two-phase locking', locks)", 3000]],
  // This balancer never chooses early, and no property asks for an even load or that finished jobs are forgotten. A
  // mapper gets one part of each job, so it cannot confuse parts. One that confuses jobs exceeds the limit.
  'two-balancers': [['oneBalancer', 'oneBalancer', 4000]],
  // A commander who sends copies always attacks, and neither gets nor sends an ack. One copy more does no harm.
  'two-generals': [['sendingCopies', 'sendingCopies(2).with({ network: { loss: { max: 1 } } })']],
  // `isConvinced` need not ask whether a general knows anything: he does once all his messengers have come.
  'two-generals-advanced': [['everyRun', 'everyRun(3)']],
  // The counter only adds, so its check does not test how `record` notes a removal. In `single`, nobody removes
  // an item, and only one cluster edits, so equal times mean equal carts.
  'version-conflicts': [
    ['cart', 'cart'],
    ['counter', 'counter'],
    ['single', 'single'],
  ],
  'webhook-outbox': [['outbox', 'outbox', 6000]],
  // Only the model is doubted, not the programs or the small Raft.
  'your-program': [['finishing', 'finishing']],
}

/** Not doubted, because it only validates logs. */
export const withoutSubject: readonly string[] = ['logs-of-a-system']
