import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { OtherDiagram } from './ui/features/compare/OtherDiagram.tsx';
import './ui/kit/styles/fonts.css';
import './ui/kit/styles/tokens.css';
import './ui/kit/styles/base.css';

const root = document.getElementById('root');
if (root === null) throw new Error('The page has no element #root.');

createRoot(root).render(
  <StrictMode>
    <OtherDiagram />
  </StrictMode>,
);
