/** Handles `kubectl edit` by opening the object in the manifest editor. */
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

const NAMESPACE_FLAG = /(?:-n|--namespace)[ =](\S+)/;

/** The key of the object that `kubectl edit TYPE NAME` or `TYPE/NAME` means; undefined for any other line. */
export function editTargetKey(line: string): string | undefined {
  const [, namespace = 'default'] = NAMESPACE_FLAG.exec(line) ?? [];
  const words = line.replace(NAMESPACE_FLAG, '').split(/\s+/);
  if (words[0] !== 'kubectl' || words[1] !== 'edit') return undefined;
  const [type = '', name = ''] = words.slice(2).join('/').split('/');
  const resource = findResource(type);
  if (resource === undefined || name === '') return undefined;
  const root = resource.group === '' ? resource.plural : `${resource.plural}.${resource.group}`;
  return `${root}/${objectKey(resource.namespaced ? namespace : '', name)}`;
}

/** Opens the object that the line edits. Returns false if vi is to edit it instead, as it always does in a lab. */
export function openEditTarget(session: Session, line: string): boolean {
  // Only kubectl itself knows which of the contexts is current.
  const isAmbiguous =
    fileEditsOf(session).terminal?.contextNamespace !== undefined && !NAMESPACE_FLAG.test(line);
  const key = permits(session.state, 'manifestEdit') && !isAmbiguous ? editTargetKey(line) : undefined;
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
