// Return false to rule a node out.
export function filter(pod, node) {
  console.log(pod.name, node.name);
  return true;
}
// Return 0 to 100. A higher score is better.
export function score(pod, node) {
  return node.name === 'node-1' ? 100 : 0;
}
