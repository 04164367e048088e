/**
 * Adds a preStop sleep to every container of a workload in a manifest, leaving the rest of the text
 * unchanged.
 */
import { isMap, isSeq, parseAllDocuments } from 'yaml';
import { tooDeepLineOf } from '../../../base/encoding/yaml-nesting.ts';
import { PRE_STOP_LIFECYCLE } from './pre-stop.ts';

/**
 * The manifest with a pause before the end of every container of the named thing, all else as it was written; undefined where it does not stand in it, or has a hook
 * of its own already.
 */
export function addPreStop(text: string, kind: string, name: string): string | undefined {
  if (tooDeepLineOf(text) !== undefined) return undefined;
  const documents = parseAllDocuments(text);
  if (!Array.isArray(documents)) return undefined;
  let isChanged = false;
  for (const document of documents) {
    if (document.get('kind') !== kind || document.getIn(['metadata', 'name']) !== name) continue;
    const containers = document.getIn(['spec', 'template', 'spec', 'containers']);
    for (const container of isSeq(containers) ? containers.items : []) {
      if (!isMap(container) || container.has('lifecycle')) continue;
      container.set('lifecycle', document.createNode(PRE_STOP_LIFECYCLE, { flow: true }));
      isChanged = true;
    }
  }
  return isChanged ? documents.map(String).join('---\n') : undefined;
}
