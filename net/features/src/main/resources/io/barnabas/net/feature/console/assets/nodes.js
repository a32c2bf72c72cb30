import { html } from './vendor/preact-htm.js'
import { cluster, everywhere, FEATURE, featureLevels, kafka, requireDone } from './api.js'
import { Volume } from './node.js'
import { Answer, bytes, Command, confirmAction, number, Silent, Table, useAnswer } from './parts.js'

async function look() {
  const [known, { topics }] = await Promise.all([cluster(), kafka('METADATA', { topics: null, allowAutoTopicCreation: false })])
  const { all: disks, silent } = await everywhere(known, node => kafka('DESCRIBE_LOG_DIRS', { topics: null }, { node })
    .then(answer => answer.results.map(directory => ({ node, ...directory }))))
  const { all: levels } = await everywhere(known, node => featureLevels(node).then(found => [{ node, ...found }]))
  return { ...known, topics, disks, silent, levels }
}

/** Shown while an upgrade is under way or waits to be finished. */
function Upgrade({ known: { levels, nodes, live } }) {
  const now = Math.max(...levels.map(one => one.now))
  const newest = Math.max(...levels.map(one => one.newest))
  if (!levels.length || newest <= now) return ''
  const behind = levels.filter(one => one.newest < newest).map(one => one.node)
  const finish = () => confirmAction({
    title: 'Finish the upgrade?',
    loses: `The cluster moves from feature level ${now} to ${newest}. After that, no node can be rolled back to the previous release.`,
    words: ['upgrade', 'finish'],
    label: 'Finish it',
    run: () => kafka('UPDATE_FEATURES', {
      timeoutMs: 30000, featureUpdates: [{ feature: FEATURE, maxVersionLevel: newest, upgradeType: 1 }]
    }).then(requireDone)
  })
  return html`<div class="card"><h2>Upgrade</h2>
    <p>${behind.length ? `The upgrade is in progress: node ${behind.join(', ')} runs an earlier release.`
      : live.length < nodes.length ? 'Every node must be live before you can finish the upgrade.'
        : 'Every node runs the new release. Until the upgrade is finished, you can roll back to the previous release.'}</p>
    ${!behind.length && live.length === nodes.length && html`<div class="row"><button class="danger" onClick=${finish}>Finish the upgrade</button></div>`}
    <${Command} words=${['upgrade', 'finish']} /></div>`
}

export function Nodes() {
  const state = useAnswer(look, [], 5000)
  return html`<h1>Nodes</h1><${Answer} state=${state} what="the nodes">${known => html`
    <div class="card"><${Table} rows=${known.nodes} id=${node => node.brokerId} columns=${[
      { name: 'Node', show: node => html`<a href=${`#/nodes/${node.brokerId}`}>node ${node.brokerId}</a>` },
      { name: 'Address', show: node => `${node.host}:${node.port}` },
      { name: 'Rack', show: node => node.rack || '–' },
      { name: 'Status', show: node => node.isFenced ? html`<span class="bad-text">down or unreachable</span>`
        : html`<span class="good-text">live</span>${node.brokerId === known.controller ? ', metadata leader' : ''}` },
      { name: 'Leaders', right: true, show: node => number(known.topics.filter(topic => !topic.isInternal).reduce(
        (sum, topic) => sum + topic.partitions.filter(partition => partition.leaderId === node.brokerId).length, 0)) }
    ]} /></div>
    <${Upgrade} known=${known} />
    <div class="card"><h2>Disks</h2><${Silent} nodes=${known.silent} lacks="some disks" />
      <${Table} rows=${known.disks} id=${disk => `${disk.node} ${disk.logDir}`} columns=${[
      { name: 'Node', show: disk => disk.node },
      { name: 'Directory', show: disk => html`<span class="mono long">${disk.logDir}</span>` },
      { name: 'Replicas', right: true, show: disk => number(disk.topics.reduce((sum, topic) => sum + topic.partitions.length, 0)) },
      { name: 'Data size', right: true, show: disk => bytes(disk.topics.reduce(
        (sum, topic) => sum + topic.partitions.reduce((all, partition) => all + partition.partitionSize, 0), 0)) },
      { name: 'Volume', show: disk => disk.errorCode ? html`<span class="bad-text">offline</span>` : html`<${Volume} ...${disk} />` }
    ]} /></div>`}</><${Command} words=${['node', 'list']} />`
}
