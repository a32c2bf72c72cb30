// The lag of a group as a time: the age of the oldest record that it has not read.
import { html } from './vendor/preact-htm.js'
import { positionOf, records } from './api.js'
import { count, duration, useAnswer } from './parts.js'

const EVERY_MS = 5000

/** Each partition takes a request. Beyond this many, those with the most lag are read, and the result is a lower bound. */
const MOST_PARTITIONS = 24

/** A record's timestamp is asked for again after this time, since its topic may have been trimmed or created again. */
const KEPT_MS = 60000
const known = new Map()

/** Resolves to the timestamp of the next record, or to Infinity if only transaction markers are left. */
function timestampAt(one) {
  if (one.oldestMs) return Promise.resolve(one.oldestMs)
  const query = { topic: one.topic, partition: one.partition, from: positionOf(one) + (one.deleted ?? 0), limit: 1 }
  const key = JSON.stringify(query)
  if (!known.has(key)) {
    const lines = []
    known.set(key, records(query, undefined, more => lines.push(...more)).then(() => {
      const next = lines.find(line => 'offset' in line)
      if (next ? !(next.timestamp >= 0) : lines.some(line => 'unread' in line)) throw new Error('The record has no known time.')
      return next ? next.timestamp : Infinity
    }))
    setTimeout(() => known.delete(key), KEPT_MS)
  }
  return known.get(key)
}

async function behind(partitions) {
  const lagging = partitions.filter(one => one.lag > 0).sort((a, b) => b.lag - a.lag)
  const times = (await Promise.allSettled(lagging.slice(0, MOST_PARTITIONS).map(timestampAt))).filter(one => one.status === 'fulfilled').map(one => one.value)
  return {
    ms: times.length > 0 || lagging.length === 0 ? Math.max(0, Date.now() - Math.min(...times)) : undefined,
    isPart: times.length < lagging.length
  }
}

const words = ms => ms < 120000 ? count(Math.floor(ms / 1000), 'second') : duration(ms)

/** Shows a dash if no partition has a known lag, or the user may not read the records. */
export function LagTime({ partitions }) {
  const counted = partitions.filter(one => one.lag >= 0)
  const { answer } = useAnswer(() => behind(counted), [counted.map(one => `${positionOf(one)} ${one.lag > 0}`).join()], EVERY_MS)
  if (counted.length === 0 || answer?.ms === undefined) return '–'
  return html`<span class=${answer.ms >= 60000 ? 'warn-text' : ''} title="The age of the oldest unread record">${answer.isPart && 'at least '}${words(answer.ms)}</span>`
}
