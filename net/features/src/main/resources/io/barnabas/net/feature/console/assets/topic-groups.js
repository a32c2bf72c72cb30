// A topic's tab with the groups that have offsets on it.
import { html } from './vendor/preact-htm.js'
import { cluster, groups } from './api.js'
import { GroupLink, LAG_COLUMNS, Skipped, STATE_COLUMN } from './groups.js'
import { Answer, Command, Paged, Silent, useAnswer } from './parts.js'

/** Returns a group with its lag on one topic only. */
function onTopic(group, topic) {
  const partitions = group.partitions.filter(one => one.topic === topic)
  const counted = partitions.filter(one => one.lag >= 0)
  return { ...group, partitions, lag: counted.length ? counted.reduce((sum, one) => sum + one.lag, 0) : undefined, uncounted: partitions.length - counted.length }
}

export function TopicGroups({ topic }) {
  const state = useAnswer(() => cluster().then(groups), [], 5000)
  return html`<div class="card"><${Answer} state=${state} what="the groups' coordinators">${({ groups: all, silent, skipped }) => html`
    <${Silent} nodes=${silent} lacks="some groups" /><${Skipped} groups=${skipped} />
    <${Paged} what="groups" empty="No group that you are permitted to see has offsets on this topic." text=${group => group.groupId} id=${group => group.groupId}
      rows=${all.map(group => onTopic(group, topic)).filter(group => group.partitions.length > 0)} columns=${[
        { name: 'Group', show: group => html`<${GroupLink} name=${group.groupId} />` },
        STATE_COLUMN,
        ...LAG_COLUMNS
      ]} />`}</></div><${Command} words=${['group', 'list']} />`
}
