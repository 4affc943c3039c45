/**
 * A program may keep options in a variable of their exported type, and pass it on. A new overload can refuse such a type
 * although the record of the API shows no change in it. The compiler checks the calls below.
 */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import { test } from 'node:test'
import * as kit from '../../../server/api.js'
import { writtenOffer } from './offered.js'

declare const protocol: kit.Protocol
declare const simulation: kit.SimulationReport
declare const figures: kit.FigureKinds
declare const tables: { users: { id: number }[] }

const calls = {
  ActorOptions: (save: kit.ActorOptions) => protocol.with({ nodes: { server: { actors: { save } } } }),
  AutoScalerOptions: (options: kit.AutoScalerOptions) => kit.autoScaler(options),
  AxisOptions: (x: kit.AxisOptions) => kit.plot.heat(simulation, { x }),
  BusyServerOptions: (options: kit.BusyServerOptions) => kit.busyServer(options),
  CheckOptions: (options: kit.CheckOptions): Promise<kit.CheckReport> => kit.check(protocol, options),
  ClockOptions: (clock: kit.ClockOptions) => kit.simulate(protocol, { nodes: { server: { clock } } }),
  CoverOptions: (options: kit.CoverOptions): Promise<kit.CheckReport> => kit.cover(protocol, options),
  CurvesOptions: (options: kit.CurvesOptions): kit.CurvePlot => kit.plot.curves(options),
  DeadEndOptions: (options: kit.DeadEndOptions) =>
    protocol.with({ properties: ({ noDeadEnd }) => ({ moves: noDeadEnd(options) }) }),
  DoubtOptions: (options: kit.DoubtOptions): Promise<kit.DoubtReport> => kit.doubt(protocol, options),
  DriveOptions: (options: kit.DriveOptions): Promise<kit.Simulation> => kit.drive(protocol, options),
  ExploreOptions: (options: kit.ExploreOptions): Promise<kit.Exploration> => kit.explore(protocol, options),
  ExpiryOptions: (options: kit.ExpiryOptions) => kit.keyValueStore({}, options),
  FrontierOptions: (options: kit.FrontierOptions): Promise<kit.FrontierReport> => kit.frontier(protocol, options),
  HandlerOptions: (options: kit.HandlerOptions) => kit.fromAsync({}, async () => 1, options),
  HistoryOptions: (options: kit.HistoryOptions): Promise<kit.CheckReport> => kit.judgeHistory('history.edn', options),
  ItemOptions: (options: kit.ItemOptions<number>) => [
    figures.boxes([], () => [1], options),
    figures.log([], () => [1], options),
    figures.queue([], () => [1], options),
  ],
  KeyValueSetOptions: (options: kit.KeyValueSetOptions) =>
    kit.fromAsync({ cache: kit.keyValueStore() }, ({ cache }) => cache.set('key', 'value', options)),
  LeaseHolderOptions: (options: kit.LeaseHolderOptions) => kit.leaseHolder(options),
  LinkOptions: (network: kit.LinkOptions) => kit.simulate(protocol, { network }),
  LoadBalancerOptions: (options: kit.LoadBalancerOptions) => kit.loadBalancer(options),
  LogOptions: (options: kit.LogOptions): Promise<kit.CheckReport> => kit.conforms(protocol, [], options),
  MessageQueueOptions: (options: kit.MessageQueueOptions<number>) => kit.messageQueue(options),
  NetworkOptions: (network: kit.NetworkOptions) => kit.simulate(protocol, { network }),
  NodeOptions: (server: kit.NodeOptions) => kit.simulate(protocol, { nodes: { server } }),
  OpenOptions: (options: kit.OpenOptions): Promise<kit.SystemLog> => kit.openLog('run.jsonl', options),
  PathOptions: (options: kit.PathOptions) =>
    protocol.with({ properties: ({ eventually }) => ({ ends: eventually(() => true, options) }) }),
  PlayOptions: (options: kit.PlayOptions) => kit.play(protocol, options),
  PlotOptions: (options: kit.PlotOptions): kit.CurvePlot[] => [
    kit.plot.bars(simulation, 'latency', options),
    kit.plot.cdf(simulation, 'latency', options),
    kit.plot.series(simulation, 'latency', options),
  ],
  QueueWorkerOptions: (options: kit.QueueWorkerOptions) => kit.queueWorker(options),
  QuorumClientOptions: (options: kit.QuorumClientOptions) => kit.quorumClient(0, options),
  ReasonOptions: (options: kit.ReasonOptions<[]>) =>
    protocol.with({ properties: ({ always }) => ({ calm: always(() => true, options) }) }),
  ReplayOptions: (options: kit.ReplayOptions): Promise<kit.CheckReport> => kit.replay(protocol, [], options),
  RespondOptions: (options: kit.RespondOptions<object, { type: 'done' }, never>) => kit.respond(1, options),
  RetryingClientOptions: (options: kit.RetryingClientOptions) => kit.retryingClient(options),
  RowStoreOptions: (options: kit.RowStoreOptions<{ users: { id: number } }>) => kit.rowStore(tables, options),
  ScenarioOptions: (options: kit.ScenarioOptions) => kit.scenario(protocol, { ...options, name: 'calm' }),
  SelectOptions: (options: kit.SelectOptions<{ id: number }>) =>
    kit.fromAsync({ db: kit.rowStore(tables) }, ({ db }) => db.users.select({}, options)),
  ServiceOptions: (options: kit.ServiceOptions<{ get: () => number }, object>) =>
    kit.service({}, { get: () => 1 }, options),
  SimulationOptions: (options: kit.SimulationOptions): Promise<kit.Simulation> => kit.simulate(protocol, options),
  StateOptions: (options: kit.StateOptions) =>
    protocol.with({ properties: ({ noUnreachableState }) => ({ used: noUnreachableState(options) }) }),
  SweepOptions: (options: kit.SweepOptions): Promise<kit.SweepReport> => kit.sweep(protocol, options),
  TableOptions: (options: kit.TableOptions): Promise<kit.RowReports> => kit.check([protocol], options),
}

test('every exported type of options is passed to its function', () => {
  const report = fs.readFileSync(writtenOffer('protocol-notebook.api.md'), 'utf8')
  const exported = [...report.matchAll(/^export (?:interface|type) (\w+Options)\b/gm)].map(([, name]) => name)
  assert.deepEqual(Object.keys(calls).sort(), exported.sort())
})
