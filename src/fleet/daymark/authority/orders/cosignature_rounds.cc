#include "daymark/authority/orders/cosignature_rounds.h"

#include <algorithm>
#include <chrono>

namespace daymark::authority {

CosignatureRounds::~CosignatureRounds() {
  {
    const MutexLock lock(mutex_);
    stopping_ = true;
  }
  changed_.notify_all();
  for (auto& [name, line] : lines_)
    line.thread.join();
}

void CosignatureRounds::serve(Line& line) {
  MutexLock lock(mutex_);
  while (true) {
    changed_.wait(lock.native(), [&]() DAYMARK_REQUIRES(mutex_) {
      return stopping_ || line.answered != line.wanted;
    });
    if (stopping_) return;
    const std::uint64_t round = line.wanted;
    const std::string checkpoint = checkpoint_;
    Mutex& server = servers_[line.peer.url];
    lock.unlock();
    MutexLock turn(server);
    PeerAnswer answer = ask_(line.peer, checkpoint);
    turn.unlock();
    lock.lock();
    line.answer = std::move(answer);
    line.answered = round;
    changed_.notify_all();
  }
}

CosignatureRounds::Answers CosignatureRounds::answers_of(const std::vector<Line*>& lines) const {
  Answers out(lines.size());
  for (std::size_t i = 0; i < lines.size(); ++i)
    if (lines[i]->answered == round_) out[i] = lines[i]->answer;
  return out;
}

CosignatureRounds::Answers CosignatureRounds::gather(
    const std::vector<net::WitnessPeer>& peers, const std::string& checkpoint,
    const std::function<bool(const Answers&)>& fills_quorum) {
  const auto in = [](Millis span) { return std::chrono::milliseconds(span.value); };
  MutexLock lock(mutex_);
  ++round_;
  checkpoint_ = checkpoint;
  std::vector<Line*> lines;
  for (const net::WitnessPeer& peer : peers) {
    Line& line = lines_[{peer.url, peer.vkey}];
    if (!line.thread.joinable()) {
      line.peer = peer;
      line.thread = std::jthread(std::bind_front(&CosignatureRounds::serve, this, std::ref(line)));
    }
    if (line.answered == line.wanted && line.answer.cosigned) line.is_late = false;
    line.wanted = round_;
    lines.push_back(&line);
  }
  changed_.notify_all();
  const auto has_answered = [&](const Line* line)
                                DAYMARK_REQUIRES(mutex_) { return line->answered == round_; };
  const auto prompt_ones_answered = [&] {
    return std::ranges::all_of(lines, [&](Line* line) DAYMARK_REQUIRES(mutex_) {
      return line->is_late || has_answered(line);
    });
  };
  const auto is_filled = [&]() DAYMARK_REQUIRES(mutex_) { return fills_quorum(answers_of(lines)); };
  changed_.wait_for(lock.native(), in(patience_.for_quorum), [&]() DAYMARK_REQUIRES(mutex_) {
    return prompt_ones_answered() || is_filled();
  });
  changed_.wait_for(lock.native(), in(patience_.for_others), [&]() DAYMARK_REQUIRES(mutex_) {
    return std::ranges::all_of(lines, has_answered) || (prompt_ones_answered() && is_filled());
  });
  for (Line* const line : lines)
    if (!has_answered(line)) line->is_late = true;
  return answers_of(lines);
}

}  // namespace daymark::authority
