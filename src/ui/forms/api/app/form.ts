/** The objects of one file on the map: their records in etcd, their Pods on the nodes, and the users who reach them. */
import { readMessages } from './read-messages.ts';
import { defineForm } from '../../declare.ts';
import { drawClient, drawServer, drawZones } from './control-plane.ts';
import { declaration } from './declaration.ts';
import { drawEtcd } from './etcd.ts';
import { layoutOf } from './layout.ts';
import { drawNodes } from './node-cards.ts';
import { drawNodeWires, drawUsers } from './node-wires.ts';
import { readCards } from './read-cards.ts';
import { readNodes } from './read-nodes.ts';

export const appForm = defineForm(declaration, (reading) => {
  const { app, t } = reading;
  if (app === undefined) return undefined;
  const cards = readCards(reading, app);
  const running = readNodes(reading, cards);
  const messages = readMessages(reading, cards);
  return (sketch) => {
    const layout = layoutOf(sketch.area, cards, running);
    drawZones(sketch, layout, t);
    drawEtcd(sketch, layout, cards, t);
    drawServer(sketch, layout, messages);
    drawClient(sketch, layout, app, messages, cards[0]?.colour, t);
    const nodes = drawNodes(sketch, layout, running, t);
    drawNodeWires(sketch, layout, nodes, t);
    drawUsers(sketch, layout, nodes, running, t);
  };
});
