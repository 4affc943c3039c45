/** The core's functions and variables for a partition; see core/assembly/cluster. */
export interface ClusterExports {
  readonly received: { value: number }
  readonly unread: { readonly value: number }
  beginShard(bytes: number, first: number, shift: number): number
  defineEntry(entry: number, component: number, value: number): void
  receive(): number

  readonly outbox: { readonly value: number }
  readonly outboxBytes: { value: number }
  beginSending(states: number): void
  sendRecord(at: number): number
  endSending(): void

  beginShards(partitions: number, level: number): void
  shardOf(partition: number): number
  emptyShard(partition: number): void
  entryOf(component: number, value: number): number
  nameValue(component: number, value: number, entry: number, hash: number): void
}
