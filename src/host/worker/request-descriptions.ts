import type { Descriptions } from '../../kube/kinds/descriptions.ts';

let address = '';
let known: Descriptions | undefined;

/** The page says where the file with the descriptions is. */
export function setDescriptionsUrl(given: string): void {
  address = given;
}

/**
 * Stands for src/kube/kinds/read-descriptions.ts in the page's worker, so that the first load goes without the texts. The request holds the worker until
 * they are here: the engine has no way to wait, and its answers may not depend on when something comes. What cannot be had is an exception of the engine.
 */
export function readDescriptions(): Descriptions {
  if (known !== undefined) return known;
  const request = new XMLHttpRequest();
  request.open('GET', address, false);
  request.send();
  if (request.status !== 200)
    throw new Error(`the descriptions of the API cannot be loaded (${request.status})`);
  known = JSON.parse(request.responseText) as Descriptions;
  return known;
}
