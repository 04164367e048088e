/** A few lines of a manifest beside the record that they become, and that record's Pods. */
import { defineForm } from '../../declare.ts';
import { drawBonds } from './bonds.ts';
import { declaration } from './declaration.ts';
import { drawFile } from './file-card.ts';
import { layoutOf } from './layout.ts';
import { drawNodes } from './node-cards.ts';
import { readView } from './read-view.ts';
import { drawRecord } from './record-card.ts';
import { drawServer } from './server-cards.ts';

export const manifestForm = defineForm(declaration, (reading) => {
  const view = readView(reading);
  if (view === undefined) return undefined;
  return (sketch) => {
    const layout = layoutOf(sketch, view);
    drawFile(sketch, view, layout);
    drawRecord(sketch, view, layout);
    drawServer(sketch, view, layout);
    if (view.nodes.length === 0) return;
    drawNodes(sketch, view, layout);
    drawBonds(sketch, view, layout);
  };
});
