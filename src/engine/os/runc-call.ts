/** runc as its callers begin it: shims, conmon and CRI-O. */
import type { PartId } from '../../protocol/ids.ts';
import { runcArgv, type ToolRequest } from '../wires/oci.ts';
import type { CallSpec } from './pending-calls.ts';

export function runcCall(request: ToolRequest, runc: PartId): Omit<CallSpec, 'afterInUs'> {
  const argv = runcArgv(request);
  const body = { ...request, argv };
  return { to: runc, wire: 'exec', verb: `runc ${request.step}`, label: argv.slice(2).join(' '), body };
}
