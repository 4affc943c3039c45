/**
 * The pages of the API reference, by file name. Every exported value is in the `exports` of one page. A type goes
 * to the last page whose `sources` match the path of its file.
 */
export const topics = {
  protocols: {
    title: 'Protocols',
    exports: 'protocol oneOf anyNode withoutEffects replaceModule ProtocolError',
    sources: /^protocols/,
  },
  environment: {
    title: 'Networks, faults and timing',
    exports: 'asynchronous synchronous partiallySynchronous',
    sources: /model\/(environment|timing|membership|capacity)/,
  },
  machines: {
    title: 'Inside machines',
    exports: 'send reply broadcast choose toss sync readClock adjustClock randomDelay boot retire measure',
    sources: /model\/actions/,
  },
  properties: { title: 'Properties', exports: '', sources: /model\/(properties|fairness)/ },
  specifications: {
    title: 'Operations and their specifications',
    exports: 'invoke respond register compareAndSet kvMap listMap queue appendOnlyLog',
    sources: /library|linearizability/,
  },
  checking: { title: 'Checking', exports: 'check doubt frontier', sources: /^server/ },
  reports: { title: 'Reports of checks', exports: 'assertExpected', sources: /common|terminal/ },
  traces: { title: 'Traces', exports: 'explore replay', sources: /trace|explor|model\/(runs|pictures)/ },
  simulation: {
    title: 'Simulation',
    exports: 'simulate sweep play allMetrics milliseconds seconds minutes hours',
    sources: /simulat|estimate/i,
  },
  scenarios: {
    title: 'Scenarios',
    exports: 'scenario within',
    sources: /simulation\/(options|faults|script|toxics|world)/,
  },
  workloads: {
    title: 'Workloads and distributions',
    exports: `workload poisson steady bursts diurnal traceDriven zipf equalKeys
      constant uniform normal logNormal exponential pareto empirical`,
    sources: /workload|distribution/,
  },
  plots: { title: 'Plots', exports: 'show plot', sources: /plot/ },
  parts: {
    title: 'Parts',
    exports: `retryingClient atMostOnceServer keyValueMachine durableLog busyServer loadBalancer failureDetector
      leaseServer leaseHolder quorumClient quorumReplica workQueue queueWorker autoScaler`,
    sources: /library\/parts/,
  },
  programs: {
    title: 'Programs and logs',
    exports: 'drive cover programOnly maelstrom openLog conforms checkHistory judgeHistory',
    sources: /programs|cover|conformance|history|\/log/,
  },
  async: {
    title: 'Async code',
    exports: 'fromAsync service keyValueStore rowStore messageQueue',
    sources: /library\/(async|stores)/,
  },
  drivers: {
    title: 'Stand-ins for clients, from `protocol-notebook/drivers`',
    exports: 'withDrivers standIn postgres redis clientOf webService',
    sources: /^protocols\/drivers/,
  },
}

/** Objects whose functions each get an entry. */
export const namespaces = ['workload', 'plot']

/** A line of use for each entry whose doc comment has no `@example`. */
export const uses = {
  protocol: "protocol({ name: 'Election', nodes: { server: { machine: server, count: 3 } } })",
  asynchronous: 'raft.with({ timing: asynchronous })',
  partiallySynchronous: 'raft.with({ timing: partiallySynchronous({ delta: 10 }) })',
  ProtocolError: 'await assert.rejects(check(raft), ProtocolError)',
  send: "entry: send('server1', { type: 'store', value: 1 })",
  reply: "actions: reply({ type: 'stored' })",
  sync: "actions: [assign({ voted: true }), sync(), reply({ type: 'vote' })]",
  adjustClock: 'actions: adjustClock(({ event }) => event.time - readClock())',
  retire: "actions: retire('worker2')",
  frontier: 'await frontier(raft)',
  register: 'linearizable(register(0))',
  compareAndSet: 'linearizable(compareAndSet(0))',
  kvMap: 'serializable(kvMap({ alice: 10, bob: 0 }))',
  queue: 'linearizable(queue())',
  appendOnlyLog: 'linearizable(appendOnlyLog())',
  allMetrics: "metrics: allMetrics.filter((metric) => metric !== 'scenes')",
  milliseconds: 'warmUp: milliseconds(500)',
  seconds: 'duration: seconds(30)',
  minutes: 'duration: minutes(5)',
  hours: 'duration: hours(1)',
  poisson: 'arrivals: poisson(50)',
  steady: 'arrivals: steady(50)',
  bursts: 'arrivals: bursts({ every: seconds(5), size: 100 })',
  diurnal: 'arrivals: diurnal({ low: 10, high: 100, period: hours(24) })',
  traceDriven: 'arrivals: traceDriven([0, 12, 250])',
  zipf: 'keys: zipf(1000)',
  equalKeys: 'keys: equalKeys(1000)',
  constant: 'latency: constant(5)',
  uniform: 'delays: { timeout: uniform(150, 300) }',
  normal: 'latency: normal(20, 5)',
  exponential: 'service: exponential(20)',
  pareto: 'service: pareto(5, 1.5)',
  empirical: 'latency: empirical([3, 4, 4, 5, 80])',
  'plot.series': "plot.series(result, 'operations answered')",
  'plot.states': "plot.states(result, ['worker'])",
  'plot.heat': 'plot.heat(result)',
  'plot.cdf': "plot.cdf(result, 'latency')",
  'plot.percentiles': "plot.percentiles({ slow, fast }, 'latency')",
  'plot.traffic': 'plot.traffic(result)',
  'plot.sweep': "plot.sweep(workers, 'latency p99')",
  'plot.scaling': "plot.scaling(workers, 'operations per second')",
  'plot.scatter': "plot.scatter(workers, { x: 'operations per second', y: 'latency p99' })",
  'plot.bars': "plot.bars(result, 'utilisation')",
  'plot.curves': "plot.curves({ title: 'Queueing', x: 'load', y: 'wait', curves: { theory: [[0.1, 2], [0.9, 180]] } })",
  retryingClient: 'client: { machine: retryingClient({ tries: 3 }) }',
  atMostOnceServer: "server: { machine: atMostOnceServer(register(0)), durable: ['state', 'answers'] }",
  keyValueMachine: "server: { machine: keyValueMachine(), durable: ['state', 'answers'] }",
  durableLog: "server: { machine: durableLog(), durable: ['state', 'answers'] }",
  busyServer: 'server: { machine: busyServer({ places: 2 }) }',
  loadBalancer: 'balancer: { machine: loadBalancer() }',
  failureDetector: 'node: { machine: failureDetector(), count: 2 }',
  leaseServer: 'lease: { machine: leaseServer() }',
  leaseHolder: 'node: { machine: leaseHolder(), count: 2 }',
  quorumClient: 'client: { machine: quorumClient(0) }',
  quorumReplica: 'replica: { machine: quorumReplica(0), count: 3 }',
  workQueue: "queue: { machine: workQueue(), durable: ['stored'] }",
  queueWorker: 'worker: { machine: queueWorker(), count: 2 }',
  autoScaler: 'scaler: { machine: autoScaler({ low: 1, high: 2 }) }',
}
