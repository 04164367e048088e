/**
 * What the inspector shows for messages between a container runtime and a container's process: only what
 * would go over the wire, without the model's internal fields.
 */
import type { HopEvent } from '../../protocol/trace.ts';
import type { EventDetail } from '../../protocol/update.ts';
import type { DockerRequest, DockerResponse } from '../wires/docker.ts';
import type { ToolAnswer, ToolRequest } from '../wires/oci.ts';

type Shown = Pick<EventDetail, 'rows' | 'sent'>;

const json = (body: unknown): string =>
  body === null || body === undefined ? '' : JSON.stringify(body, null, 2);

function docker(hop: HopEvent, body: DockerRequest | DockerResponse): Shown {
  const ends = [
    { name: 'from', value: hop.from },
    { name: 'to', value: hop.to },
  ];
  const said =
    'method' in body
      ? [{ name: 'URI', value: `${body.method} ${body.path}` }]
      : [{ name: 'code', value: String(body.status) }];
  return { rows: [...ends, ...said], sent: json(body.body) };
}

/** A bundle's config.json is what runc reads; all else stands on the command line. */
function tool(hop: HopEvent, body: ToolRequest | ToolAnswer): Shown {
  const rows = [
    { name: 'from', value: hop.from },
    { name: 'to', value: hop.to },
  ];
  if ('pid' in body) return { rows: [...rows, { name: 'PID', value: String(body.pid) }], sent: body.error };
  const { argv, bundle, container, config } = body;
  if (argv !== undefined) rows.push({ name: 'command', value: argv.join(' ') });
  rows.push({ name: 'container', value: container });
  if (bundle !== undefined) rows.push({ name: 'bundle', value: bundle });
  return { rows, sent: json(config) };
}

/** Null for messages on other wires. */
export function describeRuntimeChainMessage(hop: HopEvent, payload: unknown): Shown | null {
  if (payload === null || typeof payload !== 'object') return null;
  if (hop.wire === 'docker') return docker(hop, payload as DockerRequest | DockerResponse);
  const isTool = (hop.wire === 'task' || hop.wire === 'exec') && ('step' in payload || 'pid' in payload);
  return isTool ? tool(hop, payload as ToolRequest | ToolAnswer) : null;
}
