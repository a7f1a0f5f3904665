import { useStoreApi } from '@xyflow/react';
import { useLayoutEffect, useRef, useState } from 'react';
import type { Scene } from '../../scene/kit/scene.ts';
import { type FlowEdge, FlowElements, type FlowNode, type Succession } from './flow.ts';

interface Showing {
  readonly address: string;
  readonly epoch: number;
}

/** Hands a scene to React Flow: a small change or a new layout at once, and anything else in a portion for each frame. */
export function useFlowElements(scene: Scene, address: string, epoch: number): void {
  const store = useStoreApi<FlowNode, FlowEdge>();
  const [elements] = useState(() => {
    // A box brings its size. React Flow would measure it all the same, and then render it again within the same frame.
    store.setState({ updateNodeInternals: () => {} });
    return new FlowElements();
  });
  const last = useRef<Showing>(undefined);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the address and the epoch belong to the scene.
  useLayoutEffect(() => {
    const showing = { address, epoch };
    const succession = successionOf(last.current, showing);
    if (scene.boxes.length > 0) last.current = showing;
    elements.follow(scene, succession, performance.now());
    let frame = 0;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const showMore = (): void => {
      elements.advance();
      const { nodes, edges, setNodes, setEdges } = store.getState();
      if (nodes !== elements.nodes) setNodes(elements.nodes);
      if (edges !== elements.edges) setEdges(elements.edges);
      if (elements.isBehind) frame = requestAnimationFrame(inNextTask);
    };
    const inNextTask = (): void => {
      timer = setTimeout(showMore);
    };
    // Code runs slowly for the first time, so the first portion gets a task of its own.
    if (succession === 'first') inNextTask();
    else showMore();
    return () => {
      cancelAnimationFrame(frame);
      clearTimeout(timer);
    };
  }, [store, elements, scene]);
}

function successionOf(last: Showing | undefined, { address, epoch }: Showing): Succession {
  if (last === undefined) return 'first';
  if (last.address !== address) return 'view';
  return last.epoch === epoch ? 'next' : 'jump';
}
