/**
 * A server of Raft, with the messages of `small-raft.ts`. It reads messages from stdin, and prints its own on stdout. Its
 * argument chooses a mistake: a `forgetful` server does not save its vote, and a `hasty` leader commits an old entry as
 * soon as a majority has it.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'

const mistake = process.argv[2]
const file = join(process.env.DATA_FOLDER, 'server.json')
let { term, votedFor, log } = existsSync(file)
  ? JSON.parse(readFileSync(file, 'utf8'))
  : { term: 0, votedFor: null, log: [] }
let role = 'follower'
let commit = 0
let id = ''
let peers = []
let votes = new Set()
/** For each peer: number of the entry that it gets next, and number of entries that it has for sure. */
let next = {}
let stored = {}

const save = () =>
  writeFileSync(file, JSON.stringify({ term, votedFor: mistake === 'forgetful' ? null : votedFor, log }))
const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }))
const setTimer = (name, after) => send('driver', { type: 'timer', name, after, msg_id: name })
const termAt = (index) => log[index - 1]?.term ?? 0
const isMajority = (count) => 2 * count > peers.length + 1

function follow() {
  role = 'follower'
  setTimer('electionTimeout', [150, 300])
}

function adopt(newer) {
  term = newer
  votedFor = null
  save()
  // A newer term alone does not restart the election timer. But a leader has none, and needs one.
  if (role === 'leader') follow()
  role = 'follower'
}

function ask() {
  role = 'candidate'
  term++
  votedFor = id
  votes = new Set([id])
  save()
  setTimer('electionTimeout', [150, 300])
  for (const peer of peers)
    send(peer, { type: 'requestVote', term, lastIndex: log.length, lastTerm: termAt(log.length) })
}

function lead() {
  role = 'leader'
  next = Object.fromEntries(peers.map((peer) => [peer, 1]))
  stored = Object.fromEntries(peers.map((peer) => [peer, 0]))
  log.push({ term, value: '' })
  save()
  console.error(`leads in term ${term}`)
  sendEntries()
  setTimer('heartbeat', 50)
}

function sendEntries() {
  for (const peer of peers) {
    const after = next[peer] - 1
    send(peer, { type: 'append', term, after, afterTerm: termAt(after), entries: log.slice(after, after + 1), commit })
  }
}

/** Appends the entries of a leader. @returns whether the log has the entry before them */
function append({ after, afterTerm, entries, commit: known }) {
  if (after > log.length || termAt(after) !== afterTerm) return false
  if (entries.some((entry, i) => termAt(after + 1 + i) !== entry.term)) log = [...log.slice(0, after), ...entries]
  commit = Math.max(commit, Math.min(known, after + entries.length))
  return true
}

const handlers = {
  init({ node_id, node_ids }, src) {
    id = node_id
    peers = node_ids.filter((other) => other !== id)
    send(src, { type: 'init_ok', time: 'driver' })
    follow()
  },
  timer_ok({ in_reply_to: name }) {
    if (name === 'electionTimeout' && role !== 'leader') ask()
    if (name === 'heartbeat' && role === 'leader') {
      sendEntries()
      setTimer('heartbeat', 50)
    }
  },
  requestVote({ term: asked, lastIndex, lastTerm }, src) {
    const ownTerm = termAt(log.length)
    const isUpToDate = lastTerm > ownTerm || (lastTerm === ownTerm && lastIndex >= log.length)
    if (asked === term && isUpToDate && (votedFor ?? src) === src) {
      votedFor = src
      follow()
    }
    save()
    send(src, { type: 'vote', term, granted: asked === term && votedFor === src })
  },
  vote({ term: voted, granted }, src) {
    if (role !== 'candidate' || voted !== term || !granted) return
    votes.add(src)
    if (isMajority(votes.size)) lead()
  },
  append(message, src) {
    const { term: sent, after, entries } = message
    if (sent === term) follow()
    const success = sent === term && append(message)
    save()
    send(src, { type: 'appended', term, success, index: success ? after + entries.length : after })
  },
  appended({ term: sent, success, index }, src) {
    if (role !== 'leader' || sent !== term) return
    if (success) stored[src] = Math.max(stored[src], index)
    next[src] = success ? stored[src] + 1 : Math.max(1, index)
    const isStored = (entry) => isMajority(1 + peers.filter((peer) => stored[peer] >= entry).length)
    // Entries of older terms are committed together with one of the leader's own term.
    const counts = (entry, i) => isStored(i + 1) && (entry.term === term || mistake === 'hasty')
    const last = log.findLastIndex(counts) + 1
    while (commit < last) {
      commit++
      sendEntries()
    }
  },
  propose({ value }) {
    if (role !== 'leader') return
    log.push({ term, value })
    save()
  },
}

for await (const line of createInterface({ input: process.stdin })) {
  const { src, body } = JSON.parse(line)
  if (body.term > term) adopt(body.term)
  handlers[body.type]?.(body, src)
  send('driver', { type: 'done' })
}
