/** Handles `kubectl edit` by opening the object in the manifest editor. */
import { flagIn, parseCommand } from '../../../kube/cli/parse-command.ts';
import { findResource } from '../../../kube/kinds/kinds.ts';
import { outputObject, printYaml } from '../../../kube/printers/yaml-json.ts';
import { type JsonObject, objectKey } from '../../../kube/json/value.ts';
import { TEMP_DIRECTORY } from '../../../protocol/editable-files.ts';
import type { Session } from '../../session/session.ts';
import { fileEditsOf } from '../../session/file-edits.ts';
import { draftsOf } from '../../session/session-drafts.ts';
import { permits } from '../../session/permissions.ts';
import { closeEvidenceIfCovering, openPanel } from '../../session/open-terminal.ts';
import { selectFile } from '../manifest/open-in-editor.ts';

/** The key of the object that `kubectl edit TYPE NAME` or `TYPE/NAME` means; undefined for any other line. */
export function editTargetKey(line: string, contextNamespace = 'default'): string | undefined {
  const parsed = parseCommand(line);
  // Other flags can change the object or the format, which is left to kubectl.
  if (parsed?.command !== 'edit' || parsed.flags.some(([flag]) => flag !== 'namespace')) return undefined;
  const namespace = flagIn(parsed, 'namespace') ?? contextNamespace;
  const [type = '', name = ''] = parsed.args.join('/').split('/');
  const resource = findResource(type);
  if (resource === undefined || name === '') return undefined;
  const root = resource.group === '' ? resource.plural : `${resource.plural}.${resource.group}`;
  return `${root}/${objectKey(resource.namespaced ? namespace : '', name)}`;
}

/** Opens the object that the line edits. Returns false if vi is to edit it instead, as it always does in a lab. */
export function openEditTarget(session: Session, line: string): boolean {
  const namespace = fileEditsOf(session).terminal?.contextNamespace || 'default';
  const key = permits(session.state, 'manifestEdit') ? editTargetKey(line, namespace) : undefined;
  if (key === undefined || !session.trace.objectAt(key, session.playhead.us)?.object) return false;
  editObject(session, key);
  return true;
}

/** Opens the manifest editor with an object as it is at the playhead. */
export function editObject(session: Session, key: string): void {
  const object = session.trace.objectAt(key, session.playhead.us)?.object;
  if (object === undefined || object === null) return;
  const text = printYaml(outputObject([object as JsonObject], false));
  // Outside the home directory, so that `kubectl apply -f .` does not find it.
  const path = `${TEMP_DIRECTORY}/${key
    .replace(/\.[^/]*/, '')
    .replace('/default/', '/')
    .replaceAll('/', '-')}.yaml`;
  const edits = fileEditsOf(session);
  if (path in edits.unsaved && edits.unsaved[path] !== text)
    draftsOf(session).setAside(edits.draftNameOf(path));
  edits.write(path, text);
  selectFile(session, { path, line: 1, column: 1 });
  closeEvidenceIfCovering(session);
  openPanel(session, 'manifest');
}
