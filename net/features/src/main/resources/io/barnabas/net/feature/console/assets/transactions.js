import { html, useState } from './vendor/preact-htm.js'
import { cluster, everywhere, kafka, requireDone } from './api.js'
import { Answer, Command, confirmAction, number, operands, Silent, Table, useAnswer } from './parts.js'

const NOT_COORDINATOR = 16

async function look() {
  const known = await cluster()
  const { all, silent } = await everywhere(known, async node => {
    const { transactionStates: listed } = await kafka('LIST_TRANSACTIONS', {}, { node }).then(requireDone)
    if (!listed.length) return []
    const { transactionStates: described } = await kafka(
      'DESCRIBE_TRANSACTIONS', { transactionalIds: listed.map(one => one.transactionalId) }, { node })
    // A node lists an id that has just moved, but does not describe it.
    return described.filter(one => one.errorCode !== NOT_COORDINATOR).map(one => ({ ...one, node }))
  })
  return { silent, transactions: all.sort((a, b) => isOpen(b) - isOpen(a) || a.transactionalId.localeCompare(b.transactionalId)) }
}

const isOpen = one => one.topics.length > 0

const placesOf = one => one.topics.map(topic => `${topic.topic}: ${topic.partitions.join(', ')}`).join(' · ')

/** Taking the id over ends what its producer had begun. */
const abort = one => confirmAction({
  title: `Abort the transaction of ${one.transactionalId}?`,
  loses: `The transaction's records in ${placesOf(one)} will never be committed. The producer is fenced and must restart. ` +
    'If the producer has started another transaction in the meantime, that transaction is aborted.',
  words: ['transaction', 'abort', ...operands(one.transactionalId)],
  label: 'Abort the transaction',
  typed: one.transactionalId,
  run: () => kafka('INIT_PRODUCER_ID', {
    transactionalId: one.transactionalId, transactionTimeoutMs: one.transactionTimeoutMs, producerId: -1, producerEpoch: -1
  }, { node: one.node, version: 5 }).then(requireDone)
})

export function Transactions() {
  const [turn, setTurn] = useState(0)
  const state = useAnswer(look, [turn], 3000)
  return html`<h1>Transactions</h1>
    <div class="card"><${Answer} state=${state} what="the transactions' coordinators">${({ transactions, silent }) => html`
      <${Silent} nodes=${silent} lacks="some transactions" />
      <${Table} empty="No producer has a transactional id." rows=${transactions} id=${one => one.transactionalId} columns=${[
        { name: 'Transactional id', show: one => html`<span class="name long">${one.transactionalId}</span>` },
        { name: 'State', show: one => one.transactionState },
        { name: 'Open for', right: true, show: one => isOpen(one) ? `${number(Math.round((Date.now() - one.transactionStartTimeMs) / 1000))} s` : '–' },
        { name: 'Partitions', show: one => placesOf(one) || '–' },
        { name: '', show: one => isOpen(one) && html`<button class="danger" aria-label=${`Abort ${one.transactionalId}`}
          onClick=${() => abort(one).then(() => setTurn(turn + 1))}>Abort</button>` }
      ]} />`}</></div>
    <${Command} words=${['transaction', 'hanging']} />`
}
